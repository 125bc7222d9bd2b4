// A person's hand on the table in which one step is entered for the cases that are ticked in the list.
import { readdirSync } from 'node:fs'
import { fillField } from './forms.js'

const MANY = { timeout: 300_000 }
const region = (page, name) => page.getByRole('region', { name, exact: true })
export const progressTable = (page) => region(page, '登记进展')

/** `shared` has the values of 共同内容 by their labels. */
export const openProgressTable = async (page, step, shared = {}) => {
  await region(page, '批量移交').getByRole('button', { name: '登记进展' }).click()
  await page.getByRole('menuitem', { name: step, exact: true }).click()
  const fields = progressTable(page).getByRole('group', { name: '共同内容' })
  await fields.waitFor()
  for (const [label, value] of Object.entries(shared)) await fillField(fields, label, value)
}

/** Pastes lines of cells, as Excel has copied them. */
export const pasteCells = async (into, lines) => {
  const page = into.page()
  const text = lines.map((cells) => `${[cells].flat().join('\t')}\r\n`).join('')
  await page.context().grantPermissions(['clipboard-read', 'clipboard-write'])
  await page.evaluate((copied) => navigator.clipboard.writeText(copied), text)
  await into.click()
  await page.keyboard.press('Control+V')
}
export const pasteProgressList = (page, lines) =>
  pasteCells(progressTable(page).getByLabel('粘贴清单'), lines)

/** Drops all files of a folder, and waits for the words `outcome`. */
export const dropPapers = async (page, folder, outcome) => {
  const files = readdirSync(folder).map((name) => `${folder}/${name}`)
  await region(page, '法院文书').locator('input[type=file]').setInputFiles(files)
  await region(page, '法院文书').getByText(outcome).waitFor(MANY)
}

/** `count` is as on the button, such as '10 件'. */
export const saveProgress = (page, count) =>
  progressTable(page)
    .getByRole('button', { name: `登记 ${count}` })
    .click()
export const saveProgressAndLeave = async (page, count) => {
  await saveProgress(page, count)
  await region(page, '诉讼案件').getByText(`已登记 ${count}`).waitFor(MANY)
}

/**
 * Enters freezes for the ticked cases in six inputs. Each is { number, thing, kind, on, until }, with
 * its case's number; a case may have several. `folder` holds one ruling for each of these cases, as
 * `freeze_ruling` in tests/support/documents/court_notices.py makes it.
 */
export const enterFreezes = async (page, freezes, folder) => {
  await openProgressTable(page, '查封、冻结')
  await pasteProgressList(page, [
    ['案号', '财产', '种类', '查封冻结日', '到期日'],
    ...freezes.map(({ number, thing, kind, on, until = '' }) => [number, thing, kind, on, until]),
  ])
  await dropPapers(page, folder, `已对应 ${readdirSync(folder).length} 份`)
  await saveProgressAndLeave(page, `${freezes.length} 项`)
}
