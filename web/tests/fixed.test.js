// The pages say lateness in the words of the program: both are held to the same vectors.
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { runnerImport } from 'vite'

const at = (path) => fileURLToPath(new URL(path, import.meta.url))

test('the words of lateness are those of tests/vectors/fixing.jsonl', async () => {
  const { module } = await runnerImport(at('../src/common/fixed.ts'))
  const lines = readFileSync(at('../../tests/vectors/fixing.jsonl'), 'utf8').trim().split('\n')
  assert.ok(lines.length >= 15)
  for (const { of, ...wanted } of lines.map((line) => JSON.parse(line))) {
    const said = { is_late: module.isLate(of), sentence: module.fixedSentence(of) }
    assert.deepEqual({ ...module.fixedWords(of), ...said }, wanted)
  }
})
