/** Shows passwords and tokens, and hides them again. */
import { useView } from '../ui/view-store.ts'

/** A button that looks like the menus beside it. */
export function SecretsButton() {
  const shown = useView((view) => view.secretsShown)
  const show = useView((view) => view.showSecrets)
  return (
    <button type="button" className="menu-button" aria-pressed={shown} onClick={() => show(!shown)}>
      {shown ? 'Hide secrets' : 'Show secrets'}
    </button>
  )
}
