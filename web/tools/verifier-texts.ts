// What the program says of a verification, and what it calls the fields of each kind: the same words
// for the pages, taken from its own sources when they are built.
import { readFileSync, readdirSync } from 'node:fs'
import type { Plugin } from 'vite'

const root = new URL('../../', import.meta.url)
const read = (path: string) => readFileSync(new URL(path, root), 'utf8')

/** A const table of strings in C, as rows. */
const tableOf = (source: string, name: string): string[][] => {
  const body = source.split(new RegExp(`\\b${name}\\[[^\\]]*\\] = \\{`))[1]?.split('\n};')[0]
  if (body === undefined) throw new Error(`src/core/wording.c has no table ${name}`)
  const json = body
    .replace(/\/\*.*?\*\//gs, '')
    .replace(/"\s*\n\s*"/g, '')
    .replace(/"(?:[^"\\]|\\.)*"|[{}]/g, (part) => ({ '{': '[', '}': ']' })[part] ?? part)
    .replace(/,(\s*)$/, '$1')
  return JSON.parse(`[${json}]`)
}

/** Kinds are one line a field; what they say of themselves stands before. */
const kindOf = (yaml: string) => ({
  label: /^label: (\S+)/m.exec(yaml)?.[1] ?? '',
  lateAfter: Number(/^late_after: (\d+)/m.exec(yaml)?.[1] ?? Infinity),
  fields: Object.fromEntries(
    [...yaml.matchAll(/^ +- \{name: ([^,]+), label: ([^,]+),/gm)].map(([, name, label]) => [
      name,
      label,
    ]),
  ),
  types: Object.fromEntries(
    [...yaml.matchAll(/^ +- \{name: ([^,]+), .*? type: (money|rate|date|time),/gm)].map(
      ([, name, type]) => [name, type],
    ),
  ),
})

const makeModule = (): string => {
  const wording = read('src/core/wording.c')
  const kinds = readdirSync(new URL('data/kinds/', root)).map((file) => [
    file.replace('.yaml', ''),
    kindOf(read(`data/kinds/${file}`)),
  ])
  return `export const checks = ${JSON.stringify(tableOf(wording, 'checks'))}
export const reasons = ${JSON.stringify(Object.fromEntries(tableOf(wording, 'reasons')))}
export const remedies = ${JSON.stringify(
    Object.fromEntries(tableOf(wording, 'remedies').map(([reason, ...next]) => [reason, next])),
  )}
export const kinds = ${JSON.stringify(Object.fromEntries(kinds))}`
}

export const verifierTexts = (): Plugin => ({
  name: 'verifier-texts',
  resolveId: (id) => (id === 'virtual:verifier-texts' ? '\0verifier-texts' : null),
  load: (id) => (id === '\0verifier-texts' ? makeModule() : null),
})
