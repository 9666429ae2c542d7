/** The tooltip of a type's label. It spells out the question mark. `name` is the type in full, where the label is short. */
export function titleOfType(label: string, name?: string): string | undefined {
  return label.endsWith('?') ? `${(name ?? label).replace(/nullable_|\?$/g, '')}, nullable` : name
}
