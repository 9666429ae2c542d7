/** Runs and compiles users' programs. They lie inside the package, where `wirescope` resolves to its own build. */
import { execFileSync } from 'node:child_process'
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { resolve } from 'node:path'
import ts from 'typescript'
import { onTestFinished } from 'vitest'

/** Strict, and without the types of a browser or Node. */
const COMPILER_OPTIONS: ts.CompilerOptions = {
  strict: true,
  lib: ['lib.es2023.d.ts'],
  types: [],
  target: ts.ScriptTarget.ES2022,
  module: ts.ModuleKind.ESNext,
  moduleResolution: ts.ModuleResolutionKind.Bundler,
}

/** Returns the path of a file that lasts until the test ends. */
export function writeProgram(code: string, extension: 'mjs' | 'ts'): string {
  mkdirSync('.cache', { recursive: true })
  const folder = mkdtempSync('.cache/program-')
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = resolve(folder, `program.${extension}`)
  writeFileSync(file, code)
  return file
}

/** The standard output of a JavaScript or TypeScript program. */
export function runProgram(code: string): string {
  const file = writeProgram(ts.transpile(code, COMPILER_OPTIONS), 'mjs')
  return execFileSync(process.execPath, [file], {
    encoding: 'utf8',
    env: { ...process.env, FORCE_COLOR: '0' },
  }).trimEnd()
}

export function typeErrors(code: string, options?: ts.CompilerOptions): string[] {
  const program = ts.createProgram([writeProgram(code, 'ts')], { ...COMPILER_OPTIONS, ...options })
  return ts.getPreEmitDiagnostics(program).map(({ messageText }) => ts.flattenDiagnosticMessageText(messageText, ' '))
}

/** The places where a program overrides the compiler: casts, `!` and `any`. */
export function listEscapes(code: string): string[] {
  const found: string[] = []
  const visit = (node: ts.Node): void => {
    if (ts.isAssertionExpression(node)) found.push(`as ${node.type.getText()}`)
    else if (ts.isNonNullExpression(node) || node.kind === ts.SyntaxKind.AnyKeyword) found.push(node.getText())
    ts.forEachChild(node, visit)
  }
  visit(ts.createSourceFile('program.ts', code, ts.ScriptTarget.Latest, true))
  return found
}
