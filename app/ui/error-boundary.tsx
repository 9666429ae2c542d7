/** Replaces a page that has failed. */
import { Component, type ErrorInfo, type ReactNode } from 'react'
import { Button } from './button.tsx'
import { discardInput } from './input-buffer.ts'
import { reloadPage } from './load-code.ts'
import { ProjectLinks } from './project-links.tsx'
import './broken-page.css'

interface Props {
  /** The URL of the front page. */
  readonly home: string
  readonly children: ReactNode
}

interface State {
  readonly error: Error | null
}

/** Catches errors of rendering below it. */
export class ErrorBoundary extends Component<Props, State> {
  override state: State = { error: null }

  static getDerivedStateFromError(error: unknown): State {
    return { error: error instanceof Error ? error : new Error(String(error)) }
  }

  override componentDidCatch(error: Error, info: ErrorInfo): void {
    console.error(error, info.componentStack)
    // The page may have failed before it was interactive, and the buttons below need the clicks.
    discardInput()
  }

  override render(): ReactNode {
    const { error } = this.state
    if (!error) return this.props.children
    return <BrokenPage error={error} home={this.props.home} onAgain={() => this.setState({ error: null })} />
  }
}

interface BrokenPageProps {
  readonly error: Error
  /** The URL of the front page. */
  readonly home: string
  readonly onAgain: () => void
}

/** Shows the error and the ways to continue, the least destructive first. */
function BrokenPage({ error, home, onAgain }: BrokenPageProps) {
  return (
    <main id="main" className="broken-page">
      <h1>This page stopped working</h1>
      <p>
        Wirescope failed to render this page. Your edits are still here, and nothing has left this browser. The error:
      </p>
      <pre translate="no">{error.message}</pre>
      <div className="broken-page-actions">
        <Button variant="solid" onClick={onAgain}>
          Try again
        </Button>
        <Button variant="line" onClick={() => void reloadPage()}>
          Reload with the edits
        </Button>
        {/* The edits may be what breaks the page. In a tab of its own, the page without them does not replace them. */}
        <a href={location.origin + location.pathname} target="_blank" rel="noreferrer">
          Open it without the edits in a new tab
        </a>
        <a href={home}>All APIs</a>
        <ProjectLinks />
      </div>
    </main>
  )
}
