// The rules of the upload form: which chosen files are sent as what, and which are refused.
import { expect, test } from 'vitest'
import { validateChosenFiles, classifyUploadFiles } from '../../src/bank/intake/file-selection'

const MIB = 1024 * 1024
const file = (name, size = 1) => ({ name, size })
const choose = (...names) => classifyUploadFiles(names.map((name) => file(name)))

test('a batch file gets its own control file, and originals go apart', () =>
  expect(choose('a.txt', 'b.txt', 'b.txt.ctl', 'scan.JPG')).toEqual({
    batches: [{ file: file('a.txt') }, { file: file('b.txt'), control: file('b.txt.ctl') }],
    originals: [file('scan.JPG')],
    incompleteNames: [],
  }))

test('a name from a Mac matches the same name composed', () =>
  expect(choose('e\u0301.txt', '\u00e9.txt.ctl').batches[0].control).toBeDefined())

test.each(['.DS_Store', '~$a.xlsx', 'Thumbs.db', 'a.txt.ok', 'a.result.csv', 'a.txt~'])(
  '%s is left out silently',
  (name) => expect(choose(name)).toEqual({ batches: [], originals: [], incompleteNames: [] }),
)

test.each(['a.txt.part', 'a.pdf.crdownload', 'a.tmp'])('%s is named as incomplete', (name) => {
  expect(choose(name)).toEqual({ batches: [], originals: [], incompleteNames: [name] })
  expect(validateChosenFiles(choose(name))).toContain(name)
})

test('nothing is sent without a batch file', () => {
  expect(validateChosenFiles(choose())).not.toBe('')
  expect(validateChosenFiles(choose('a.pdf'))).not.toBe('')
  expect(validateChosenFiles(choose('a.txt', 'a.pdf'))).toBe('')
})

test('the size limits hold to the byte', () => {
  const faultOf = (rows, scan) =>
    validateChosenFiles(classifyUploadFiles([file('a.txt', rows), file('b.pdf', scan)]))
  expect(faultOf(256 * MIB, 2048 * MIB)).toBe('')
  expect(faultOf(256 * MIB + 1, 1)).toContain('a.txt')
  expect(faultOf(1, 2048 * MIB + 1)).toContain('b.pdf')
})
