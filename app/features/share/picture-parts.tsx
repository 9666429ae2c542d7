/** What all shared pictures have in common: the theme, the preview, PNG rendering, and the Copy and Save buttons. */
import { FONTS, type Picture, pictureToSvg, type Theme, utf8Encode } from '../../../codec/index.ts'
import { Button } from '../../ui/button.tsx'
import { say, warn } from '../../ui/messages.ts'
import { save } from '../../ui/save-bytes.ts'
import { viewStore } from '../../ui/view-store.ts'

/** The PNG has this many pixels for each pixel of the picture, so that it is sharp on slides and in print. */
const SCALE = 2
/** Browsers draw nothing on a canvas that is higher than this. */
const MAX_CANVAS_HEIGHT_PX = 16_000

const scaleFor = (height: number): number => Math.min(SCALE, MAX_CANVAS_HEIGHT_PX / height)

/** The size of the PNG in pixels. */
const measurePng = ({ width, height }: Picture): readonly [width: number, height: number] => [
  Math.floor(width * scaleFor(height)),
  Math.floor(height * scaleFor(height)),
]

/** Draws the picture on a canvas, with the fonts that the page has loaded. Rejects with a message for the user. */
async function pictureToPng(picture: Picture): Promise<Blob> {
  const { height, shapes } = picture
  const canvas = document.createElement('canvas')
  const scale = scaleFor(height)
  const [pngWidth, pngHeight] = measurePng(picture)
  canvas.width = pngWidth
  canvas.height = pngHeight
  const context = canvas.getContext('2d')!
  context.scale(scale, scale)
  for (const shape of shapes) {
    context.fillStyle = shape.fill
    if (!('text' in shape)) {
      if (shape.path === undefined) context.fillRect(shape.x, shape.y, shape.width, shape.height)
      else context.fill(new Path2D(shape.path))
      continue
    }
    const { text, x, y, font, size, isBold, isCentred, more } = shape
    const fontOf = (weight: number): string => `${String(weight)} ${String(size)}px ${FONTS[font]}`
    context.font = fontOf(isBold === true ? 600 : 400)
    context.textAlign = isCentred === true ? 'center' : 'left'
    context.fillText(text, x, y, shape.textLength)
    if (!more) continue
    const { width: before } = context.measureText(`${text} `)
    context.font = fontOf(400)
    context.fillStyle = more.fill
    context.fillText(more.text, x + before, y)
  }
  return new Promise((resolve, reject) =>
    canvas.toBlob((blob) => {
      if (blob) resolve(blob)
      else reject(new Error('This browser cannot make a PNG of this size. The SVG can be saved.'))
    }, 'image/png'),
  )
}

export const PICTURE_THEMES = [
  { value: 'light', label: 'Light' },
  { value: 'dark', label: 'Dark' },
  { value: 'both', label: 'Both' },
] as const

async function copyImage(picture: Picture): Promise<void> {
  try {
    // Safari accepts the write only during the click, so it gets the promise.
    await navigator.clipboard.write([new ClipboardItem({ 'image/png': pictureToPng(picture) })])
    say('The image is copied')
  } catch {
    const reason = isSecureContext ? 'The browser denied clipboard access' : 'Browsers copy no images on plain HTTP'
    warn(`${reason}. Save the PNG instead.`)
  }
}

export const shownTheme = (): Theme => {
  const { theme } = viewStore.getState()
  return theme === 'dark' || (theme === 'system' && matchMedia('(prefers-color-scheme: dark)').matches)
    ? 'dark'
    : 'light'
}

interface PictureActionsProps {
  readonly picture: Picture
  /** Returns the file name for an extension, such as `png`. */
  readonly nameAs: (ending: string) => string
}

export function PictureActions({ picture, nameAs }: PictureActionsProps) {
  const savePng = async (): Promise<void> => {
    try {
      const png = await pictureToPng(picture)
      save(new Uint8Array(await png.arrayBuffer()), nameAs('png'))
    } catch (error) {
      warn((error as Error).message)
    }
  }
  return (
    <div className="share-actions share-save">
      <p>{`SVG ${picture.width} × ${picture.height}, PNG ${measurePng(picture).join(' × ')}`}</p>
      <Button variant="line" onClick={() => void copyImage(picture)}>
        Copy image
      </Button>
      <Button variant="line" onClick={() => void savePng()}>
        Save PNG
      </Button>
      <Button variant="solid" onClick={() => save(utf8Encode(pictureToSvg(picture)), nameAs('svg'))}>
        Save SVG
      </Button>
    </div>
  )
}

export function Preview({ width, height, shapes }: Picture) {
  return (
    <svg width={width} viewBox={`0 0 ${String(width)} ${String(height)}`} xmlSpace="preserve">
      {shapes.map((shape, i) =>
        'text' in shape ? (
          <text
            key={i}
            x={shape.x}
            y={shape.y}
            fontFamily={FONTS[shape.font]}
            fontSize={shape.size}
            fontWeight={shape.isBold === true ? 600 : 400}
            textAnchor={shape.isCentred === true ? 'middle' : 'start'}
            textLength={shape.textLength}
            fill={shape.fill}
          >
            {shape.text}
            {shape.more && (
              <tspan fontWeight={400} fill={shape.more.fill}>
                {` ${shape.more.text}`}
              </tspan>
            )}
          </text>
        ) : shape.path !== undefined ? (
          <path key={i} d={shape.path} fill={shape.fill} />
        ) : (
          <rect key={i} {...shape} />
        ),
      )}
    </svg>
  )
}
