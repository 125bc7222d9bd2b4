// What a defendant does on the court's page, for the tests and the benchmark.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readFileSync } from 'node:fs'
import { checkPage } from './world.js'

export const tap = (page, name) =>
  page.getByRole('button', { name }).or(page.getByRole('link', { name })).first().click()
export const sees = (page, text) => page.getByText(text).filter({ visible: true }).first().waitFor()

/** From the entry form, whose case number is filled in, through the sandbox's identity service. */
export const identify = async (page, number) => {
  await tap(page, '查看案件')
  await page.getByLabel('身份证号码').fill(number)
  await tap(page, '获取验证码')
  await page.getByLabel('验证码').fill(await page.locator('#code').innerText())
  await tap(page, '确认是本人')
}

export const viewerOf = (page) => page.getByRole('dialog')
export const closeViewer = async (page) => {
  await tap(viewerOf(page), '关闭')
  await viewerOf(page).waitFor({ state: 'detached' })
}

/** Saves a button's file: at once, or from the viewer if it is a paper or a photograph. */
export const download = async (page, button) => {
  const saved = page.waitForEvent('download')
  await tap(page, button)
  await Promise.race([
    saved,
    viewerOf(page)
      .waitFor()
      .catch(() => undefined),
  ])
  const isShown = await viewerOf(page).isVisible()
  if (isShown) await tap(viewerOf(page), '保存文件')
  const file = await saved
  const { SHOTS } = process.env
  if (SHOTS) await file.saveAs(`${SHOTS}/${file.suggestedFilename()}`)
  const content = readFileSync(await file.path())
  if (isShown) await closeViewer(page)
  return content
}
/** Without blanks and line breaks. */
export const pdfText = (input) =>
  execFileSync('pdftotext', ['-raw', '-', '-'], { input, encoding: 'utf8' }).replace(/\s/g, '')

/** In the page. A card hides what overflows it, so the document's width would not show that. */
const clippedAt = (sizes) =>
  sizes.flatMap((size) => {
    const { style } = document.documentElement
    style.fontSize = size
    const boxes = [document.documentElement, ...document.querySelectorAll('.card')]
    const wide = boxes.filter((box) => box.scrollWidth > box.clientWidth)
    style.fontSize = ''
    return wide.map((box) => `${innerWidth} px, ${size}: ${box.innerText.slice(0, 20)}`)
  })

/** checkPage, and nothing is cut off at 360 and 390 px with text at 100 % and 200 %. */
export const checkPhone = async (page, name) => {
  await checkPage(page, `party-${name}`)
  for (const width of [360, 390]) {
    await page.setViewportSize({ width, height: 844 })
    assert.deepEqual(await page.evaluate(clippedAt, ['100%', '200%']), [], name)
  }
}

/** Returns a paper's text as the viewer shows it. Enlarged at 360 px, it must still wrap. */
export const readAsText = async (page, button, name) => {
  await page.setViewportSize({ width: 360, height: 844 })
  await tap(page, button)
  await tap(viewerOf(page), '看文字')
  const article = viewerOf(page).getByRole('article')
  const text = await article.innerText()
  await tap(viewerOf(page), '放大')
  assert.ok(await article.evaluate((box) => box.parentElement.scrollWidth <= 360))
  await checkPhone(page, `text-${name}`)
  await closeViewer(page)
  return text
}
