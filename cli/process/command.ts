/** The type of a `wirescope` command, and the exit statuses and usage error that all commands share. */
import type { ParseArgsConfig } from 'node:util'
import type { Io } from './io.ts'
import type { SchemaFile } from '../../codec/index.ts'

/** Thrown for wrong usage; the message says what is wrong. The exit status is 2. */
export class UsageError extends Error {}

export class FileError extends UsageError {
  constructor(
    file: string,
    readonly reason: string,
  ) {
    super(`${file} cannot be read: ${reason}`)
  }
}

/** Exit statuses of the process. */
export const EXIT = { decoded: 0, broken: 1, usage: 2, outputClosed: 141 } as const

/** What the general help knows of a command without loading it. */
export interface ListedCommand {
  readonly name: string
  /** A few words for the list of commands. */
  readonly summary: string
  readonly load: () => Promise<Command>
}

export interface Command {
  /** The text that `--help` prints. */
  readonly help: string
  readonly options: NonNullable<ParseArgsConfig['options']>
  /** Whether it talks to brokers or browsers. Then it handles Ctrl+C and a closed output itself. */
  readonly usesNetwork?: true
  /** Resolves to the exit status; rejects with UsageError. */
  readonly run: (args: Arguments, io: Io) => Promise<number>
}

/** The arguments after the name of the command. */
export interface Arguments {
  readonly values: Readonly<Record<string, string | boolean | readonly string[] | undefined>>
  readonly positionals: readonly string[]
  /** What `--schemas` names, for a command that has this option. */
  readonly schemas?: { readonly values: readonly SchemaFile[]; readonly messages: UsedMessages }
}

export interface UsedMessages {
  /** The message schemas that decide a version. */
  readonly files: readonly SchemaFile[]
  readonly hasBadFile: boolean
  readonly hasSoundFile: boolean
}
