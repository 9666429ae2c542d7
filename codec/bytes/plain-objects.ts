/**
 * A constructor of empty plain objects, for one kind of object that is made very often. V8 treats them better than literals:
 *
 * - It learns their size for each constructor, whereas `{}` has room for four properties and then grows.
 * - It always allocates them in the young generation. Once many objects of a literal have survived a collection, as those
 *   of a large batch do, the next ones start in the old generation. There they keep their contents alive long after use.
 */
export function createPlainConstructor<T>(): new () => { -readonly [Key in keyof T]: T[Key] } {
  function Plain(): void {}
  Plain.prototype = Object.prototype
  return Plain as unknown as new () => T
}
