/** The entry `wirescope/format`. Every name here is a promise to users, and is described in docs/library.md. */
export { BYTE_FORMS, bytesToText, fieldLines, formatValue, layoutToText, markdownTable } from './released.ts'
export { framePicture, pictureToSvg } from './released.ts'
export { findSecrets, maskSecrets } from '../layout/secrets.ts'
export type { ByteForm, FieldLineOptions, Picture, PictureOptions, Range, ShownValue } from './released.ts'
