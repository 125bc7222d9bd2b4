import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'vitest'
import { normaliseVariantCharacters } from '../../src/bank/suits/character-variants'

test("the list's filter knows every variant that the server's search knows", () => {
  const source = readFileSync(
    new URL('../../../src/base/name_character_variants.c', import.meta.url),
    'utf8',
  )
  const pairs = [...source.matchAll(/U"(.*) "/g)].flatMap(([, line]) => line.split(' '))
  assert.ok(pairs.includes('𠮷吉'))
  for (const [variant, usual] of pairs)
    assert.equal(normaliseVariantCharacters(`王${variant}`), `王${usual}`)
})
