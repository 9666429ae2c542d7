/** The expectations of `wirescope check`. Only a stage's check loads them. */
export { findBrokenRule, findHeadFault, readClaims } from '../../../codec/index.ts'
