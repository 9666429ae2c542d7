/** The Add and Cancel buttons of a form. */
export function FormButtons({ onCancel }: { readonly onCancel: () => void }) {
  return (
    <>
      <button type="submit" className="editor-button">
        Add
      </button>
      <button type="button" className="editor-button" onClick={onCancel}>
        Cancel
      </button>
    </>
  )
}
