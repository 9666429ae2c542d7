/** The thumbnail of a unit of the course. It brings the drawings of all units, so keep it out of the first script. */
import units from 'virtual:thumbnails/units'
import type { Thumbnails } from './drawing.ts'
import { Thumbnail } from './thumbnail.tsx'

export const UnitThumbnail = ({ id }: { readonly id: string }) => <Thumbnail drawings={(units as Thumbnails)[id]} />
