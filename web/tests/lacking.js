// What the built scripts use and a browser lacks, by MDN's compatibility data. A name does not tell
// of what it is a member, so one counts where it is lacking in all OWNERS that know it.
import { readFileSync } from 'node:fs'
import { fileURLToPath } from 'node:url'
import { tokenizer, parse } from 'acorn'

const file = fileURLToPath(import.meta.resolve('@mdn/browser-compat-data'))
const { api, javascript } = JSON.parse(readFileSync(file, 'utf8'))
const OWNERS =
  `Array Blob Crypto DataView Date Element FormData HTMLFormElement Map Number Object Promise RegExp
  Response String TypedArray URL URLSearchParams`.split(/\s+/)

const has = (feature, browser, version) =>
  [feature.__compat?.support[browser] ?? []].flat().some((support) => {
    const since = parseFloat(String(support.version_added).replace('≤', ''))
    return since <= version && !support.flags && !support.prefix && !support.alternative_name
  })

/** Members, by name, and globals that this version has nowhere. */
const lackedBy = (browser, version) => {
  const owners = OWNERS.map((name) => javascript.builtins[name] ?? api[name])
  const members = owners.flatMap(Object.entries).filter(([, feature]) => feature.__compat)
  const nameOf = ([name]) => name.replace(/_static$/, '')
  const had = new Set(members.filter(([, f]) => has(f, browser, version)).map(nameOf))
  const globals = Object.entries({ ...api, ...javascript.builtins })
  return {
    members: new Set(members.map(nameOf).filter((name) => !had.has(name))),
    globals: new Set(globals.filter(([, f]) => !has(f, browser, version)).map(([name]) => name)),
  }
}

/** All scripts that a page can load, by their paths. */
export const scriptsOf = async (address) => {
  const scripts = new Map()
  const follow = async (text) => {
    for (const [, name] of text.matchAll(/(?:\.|assets)\/([\w.-]+\.js)["'`]/g)) {
      if (scripts.has(name)) continue
      scripts.set(name, await (await fetch(new URL(`/assets/${name}`, address))).text())
      await follow(scripts.get(name))
    }
  }
  await follow(await (await fetch(address)).text())
  return [...scripts.values()]
}

/** Methods that are called, globals that are named, and syntax: `.at`, `BigInt`, `?.`. */
export const lackingIn = (scripts, versions) => {
  const lacked = Object.entries(versions).map((version) => lackedBy(...version))
  const found = new Set()
  const options = { ecmaVersion: 2020, sourceType: 'module' }
  for (const script of scripts) {
    parse(script, options) // throws at anything newer
    const tokens = [...tokenizer(script, options)]
    for (const [i, { type, value }] of tokens.entries()) {
      if (type.label === '?.' || type.label === '??') found.add(type.label)
      if (typeof value === 'bigint') found.add('0n')
      if (type.label === 'regexp' && /\(\?<[=!]/.test(value.pattern)) found.add('(?<=')
      if (type.label !== 'name') continue
      const isMember = tokens[i - 1]?.type.label === '.'
      if (isMember && tokens[i + 1].type.label !== '(') continue
      if (lacked.some((l) => (isMember ? l.members : l.globals).has(value)))
        found.add(isMember ? `.${value}` : value)
    }
  }
  return [...found].sort()
}
