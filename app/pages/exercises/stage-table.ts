/** The expectations of `wirescope check`. Only a stage's check loads them. */
export { findBrokenRule, findHeadFault } from '../../../codec/index.ts'
