// The help link of each frame opens the matching chapter of a manual that the program itself serves.
import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { after, before, test } from 'node:test'
import {
  BANK,
  COURT,
  CUSTOMERS,
  checkPage,
  closeBrowser,
  openBrowser,
  openPage,
  signIn,
} from './world.js'

const MANUALS = readdirSync(new URL('../../docs/user', import.meta.url)).map((name) =>
  name.replace(/\.md$/, ''),
)

let browser
before(async () => (browser = await openBrowser()))
after(() => closeBrowser(browser))

const helpLink = (page) => page.getByRole('link', { name: '帮助', exact: true })

const checkChapter = async (help, site, title, chapter) => {
  await help.waitForURL(`${site}/help/*`)
  assert.match(await help.locator('h1').innerText(), title)
  const heading = help.locator('h2:target')
  assert.equal(await heading.innerText(), chapter)
  const { y } = await heading.boundingBox()
  assert.ok(y > -1 && y < help.viewportSize().height, `${chapter} is in view`)
}

const followInNewTab = async (page, title, chapter) => {
  const [help] = await Promise.all([page.waitForEvent('popup'), helpLink(page).click()])
  await checkChapter(help, new URL(page.url()).origin, title, chapter)
  await help.close()
}

test('the desks open the chapter for the page and the role', async () => {
  for (const [address, user, title, chapter] of [
    [`${BANK}/suits`, 'yu', /^经办/, '案件列表'],
    [`${BANK}/settings`, 'yu', /^经办/, '查看诉讼设置'],
    [`${BANK}/settings`, 'feng', /^复核/, '修改诉讼设置'],
    [`${BANK}/robots/recognitions`, 'yu', /机器人/, '确认扫描件'],
    [`${COURT}/`, 'clerk-9922', /^法院/, '审查立案'],
  ]) {
    const page = await openPage(browser, address)
    await signIn(page, user)
    await followInNewTab(page, title, chapter)
    await page.context().close()
  }
})

test('the public pages and the phone open their manuals without a sign-in', async () => {
  const visitor = await openPage(browser, `${COURT}/verify`, 390)
  await followInNewTab(visitor, /^核验/, '核验证书')
  await visitor.locator('header a[href="/chain"]').click()
  await followInNewTab(visitor, /^核验/, '查看链上状态')

  const phone = await openPage(browser, `${CUSTOMERS}/phone`, 390)
  await phone.waitForSelector('input[name=id_number]')
  await helpLink(phone).click()
  await checkChapter(phone, CUSTOMERS, /手机/, '登录')
})

test('each manual fits a phone, shows its pictures, and links only to what is served', async () => {
  const page = await openPage(browser, 'about:blank', 390)
  const origins = new Set()
  page.on('request', (request) => origins.add(new URL(request.url()).origin))
  const [targets, links] = [new Set(), new Set()]
  for (const manual of MANUALS) {
    const address = `${BANK}/help/${manual}.html`
    const answer = await page.goto(address)
    assert.match(answer.headers()['content-security-policy'], /default-src 'none'/)
    await checkPage(page, `help-${manual}`)
    const prose = await page.locator('main').locator('p, li, td').allInnerTexts()
    assert.doesNotMatch(prose.join('\n'), /\*\*|\]\(/, 'unrendered Markdown')
    const source = readFileSync(new URL(`../../docs/user/${manual}.md`, import.meta.url), 'utf8')
    for (const code of await page.locator('pre').allTextContents())
      assert.ok(source.includes(code), `a code block is changed: ${code}`)
    const found = await page.evaluate(() => ({
      pictures: [...document.images].map((one) => [one.src, one.naturalWidth]),
      ids: [...document.querySelectorAll('[id]')].map((one) => one.id),
      links: [...document.links].map((one) => decodeURI(one.href)),
    }))
    assert.ok(found.pictures.length > 0, `${manual} has pictures`)
    for (const [source, width] of found.pictures) {
      assert.ok(width > 0, `${source} has loaded`)
      targets.add(source)
    }
    targets.add(address)
    for (const id of found.ids) targets.add(`${address}#${id}`)
    for (const link of found.links) links.add(link)
  }
  assert.deepEqual([...origins], [BANK])
  assert.deepEqual(
    [...links].filter((link) => !targets.has(link)),
    [],
  )
})
