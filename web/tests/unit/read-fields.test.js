// What a scan said is shown as rows where the program shows rows, and else as it was fixed.
import assert from 'node:assert/strict'
import { test } from 'vitest'
import {
  describeChangedFields,
  scannedFieldsInDisclosure,
  parseScannedFields,
} from '../../src/open/scanned-fields'

test('an object of texts is rows, and nothing else is', () => {
  const said = '{"地址":"\\"东\\"；3号", "1": "{,}"}'
  assert.deepEqual(scannedFieldsInDisclosure('case.scan', 'read.fields', said), [
    ['地址', '"东"；3号'],
    ['1', '{,}'],
  ])
  assert.deepEqual(scannedFieldsInDisclosure('case.scan', 'reason', said), [])
  for (const other of [
    '姓名：王',
    '{}',
    '{"a":1}',
    '{"a":"1"}x',
    '{"a":"1","a":"2"}',
    '{"a":"\\x"}',
  ])
    assert.deepEqual(parseScannedFields(other), [], other)
  assert.equal(describeChangedFields('{"甲":"1","乙":"2"}', '{"甲":"1","乙":"3"}'), '乙“2”')
  assert.equal(describeChangedFields('3.85', '4.20'), '3.85')
})
