/**
 * Programs have keys, tokens and credentials of many kinds. After such a name, a short number is no secret, and neither is an
 * expression that source code assigns. In doubt a value stays a secret: `api.key = word` is also a line of a properties file.
 */

/** The start of a match of the detector that has one of these names. */
const COMMON_NAME = /^[-\w.${]*?(?:key|token|credentials)(?:_CONFIG)?(?![\w.-])/i
/** Ten digits hold any int32; more can be a token. A line break is escaped in a JSON log. */
const NUMBER = /^[-+]?\d{1,10}(?:\.\d+)?(?:e[-+]?\d{1,3})?[)\]}]*(?:\.?$|\\[rn])/i

/** Before a value: a name that counts and identifies nothing, so that even a short number is its secret. */
const SECRET_NAME =
  /(?:secret|private|access|api|auth|ssl|tls|keystore|encryption|signing)[._-]?(?:key|token|credentials)(?:\W+value)?\W+$/i
const MAX_NAME_LENGTH = 80
/** What stands before the value of an assignment. */
const TARGET =
  /(?<=(?<declaration>(?:^|[;({])[ \t]{0,80}(?:(?:export|private|public|static) ){0,2}(?:const|let|var|val|final|auto) (?:[\w<>.?]{1,60} )?)?(?<![\w$.>-])(?<target>[\w$.>-]{1,200})(?<operator>[ \t]{0,40}:?=[ \t]{0,40}))/my
const MEMBER = /^(?:\$?this|self)(?:\.|->)/
/** A variable or a member, and what follows it in its statement. */
const EXPRESSION =
  /(?<keyword>(?:new|await) )?[&*$]?(?<path>[a-z_]\w*(?:(?:\??\.|->|::)[a-z_]\w*)*)(?<rest>(?:[ ,()[][^;\r\n]{0,300})?)(?:(?<semicolon>;)|$)/imy
const CALL = /^\((?:.*[)\](,])?\s*$/
/** The only strings that are no secrets in an expression: the name of an environment variable, of the value, or of UTF-8. */
const HARMLESS_STRING =
  /(?<=(?:[Ee]nv|environ|environ\.get|env::var|EnvironmentVariable)[([])(["'])[A-Z][A-Z\d_]*\1|(["'])(?:key|token|credentials|utf-?8|UTF-8)\2/g
/** Words, as in `orderId`, `api_token` and `DEFAULT_KEY`, and not random letters. */
const WORDS = /^(?:[a-z_]+(?:[A-Z][a-z]{2,}|Id)*|[A-Z_]+)$/

/** A variable or a member, as in `config.token2` and `$this->apiURL`. Tokens have digits inside, or random capitals. */
const READABLE_PATH = /^(?:[a-z_]|[A-Z]+(?=[a-z]{2}|[_\W]|$)|I(?=d(?![a-z]))|\d{1,2}(?!\w)|\W)+$/
/** More than one word, which a password in a JAAS entry or a connection string seldom is. */
const COMPOUND = /\W|_|[a-z][A-Z]/

const lastNameOf = (path: string): string => /\w*$/.exec(path)![0]

function matchAt(pattern: RegExp, text: string, at: number): Partial<Record<string, string>> {
  pattern.lastIndex = at
  return pattern.exec(text)?.groups ?? {}
}

function isAssignedByCode(text: string, start: number): boolean {
  const { declaration, target, operator = '' } = matchAt(TARGET, text, start)
  if (target === undefined) return false
  const { keyword, path, rest = '', semicolon } = matchAt(EXPRESSION, text, start)
  if (path === undefined) return false
  const code = (path + rest).replace(HARMLESS_STRING, '').replace(/(?:\/\/| #).*/, '')
  if (/["'`]/.test(code)) return false
  if (declaration !== undefined || MEMBER.test(target)) return /^[([]/.test(rest) || READABLE_PATH.test(path)
  const name = lastNameOf(path)
  const isNamesake = name.toLowerCase() === lastNameOf(target).toLowerCase()
  // Connection strings and command lines have no spaces here.
  if (!operator.endsWith(' ')) return isNamesake && name === path && /^(?:$|[,)])/.test(rest)
  const isCall =
    CALL.test(rest) && (keyword !== undefined || WORDS.test(name.replace(/^./, (one) => one.toLowerCase())))
  if (isCall || code.endsWith('environ[]')) return true
  if (rest.trim() !== '') return false
  const isStatement = semicolon !== undefined && WORDS.test(name) && COMPOUND.test(path)
  return isNamesake || isStatement
}

/** `match` is what the detector has matched, from the name on, and the range is its value. */
export function isOrdinaryValue(text: string, match: string, start: number, end: number): boolean {
  if (!COMMON_NAME.test(match) || /["']/.test(text.charAt(start - 1))) return false
  if (!NUMBER.test(text.slice(start, end))) return isAssignedByCode(text, start)
  return !SECRET_NAME.test(text.slice(Math.max(0, start - MAX_NAME_LENGTH), start))
}
