/** The button that copies the link to a page's input. */
import { type CalculatorInput, fitsInLink, linkToInput } from '../../features/calculator/use-linked-input.ts'
import { absoluteUrl } from '../../routing/router.ts'
import { articleHref } from '../../text/reference/articles.ts'
import { Button } from '../../ui/button.tsx'
import { copyAndSay } from '../../ui/copy-text.ts'
import { warn } from '../../ui/messages.ts'

export function CopyLink({ page, input }: { readonly page: string; readonly input: CalculatorInput }) {
  const copy = (): void => {
    if (fitsInLink(input)) void copyAndSay('The link', absoluteUrl(articleHref('reference', page) + linkToInput(input)))
    else warn('The link is not copied: this input is too long for one.')
  }
  return (
    <Button icon="link" variant="line" onClick={copy}>
      Copy link
    </Button>
  )
}
