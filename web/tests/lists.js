// Saves a page's list for Excel, and reads the file with openpyxl.
import { execFileSync } from 'node:child_process'

/** Where the files go that a person looks at. */
const { SHOTS } = process.env
const READ_SHEET = `import json, sys, openpyxl
print(json.dumps(list(openpyxl.load_workbook(open(sys.argv[1], "rb")).active.values), default=str))`

export const download = async (page, button) => {
  const [file] = await Promise.all([page.waitForEvent('download'), button.click()])
  if (SHOTS) await file.saveAs(`${SHOTS}/${file.suggestedFilename()}`)
  return file
}

/** The rows of the page's nth list, each by its columns' names. */
export const savedRows = async (page, nth = 0) => {
  const file = await download(page, page.getByText('导出 Excel').nth(nth))
  const [, , names, ...rows] = JSON.parse(
    execFileSync('python3', ['-c', READ_SHEET, await file.path()]),
  )
  return rows.map((row) => Object.fromEntries(names.map((name, i) => [name, row[i]])))
}

/** The text of each page that 打印清单 prints, without blanks. */
export const printedPages = async (page, name) => {
  await page.evaluate(() => void (window.print = () => (window.hasPrinted = true)))
  await page.getByText('打印清单').click()
  await page.waitForFunction(() => window.hasPrinted)
  const input = await page.pdf({ preferCSSPageSize: true, path: SHOTS && `${SHOTS}/${name}.pdf` })
  return execFileSync('pdftotext', ['-raw', '-', '-'], { input, encoding: 'utf8' })
    .normalize('NFKC')
    .replace(/[ \n]/g, '')
    .split('\f')
    .slice(0, -1)
}
