// The courts' desk: what waits, a review side by side, acts that can be taken back for ten seconds,
// and who may not.
import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { readFileSync, readdirSync } from 'node:fs'
import { after, afterEach, before, test } from 'node:test'
import { addStaff, atDesk, blankPdf, file, ofAnotherPlaintiff, sm3, upload } from './filer.js'
import { until } from './wait.js'
import {
  COURT,
  FOLDER,
  checkPage,
  closeBrowser,
  closePages,
  openBrowser,
  openPage,
  passwordOf,
  signIn,
  heldActs,
  sendNow,
  stopClock,
} from './world.js'

const HERE = '鲁9902'
const ELSEWHERE = '鲁9922'
const run = randomBytes(3).toString('hex')
const staff = {}
let browser, model

/** A suit that the bank has filed, once more under other numbers; change: what is different. */
const suit = (reference, change = {}) => {
  const line = ofAnotherPlaintiff(model)
  line.reference = `${run}-${reference}`
  line.subject = [`${run}-${reference}`]
  line.court = HERE
  return { ...line, ...change }
}
const fileOne = async (line) => {
  const [result] = await file(line)
  assert.equal(result.result, 'received', JSON.stringify(result))
  return result.status
}
/** Signed in already: once is enough for all tests, since a password takes its time. */
const cookies = {}
const openAs = async (who, path, width) => {
  const page = await openPage(browser, 'about:blank', width)
  const [name, value] = (cookies[who] ??= await cookieOf(who)).split('=')
  await page.context().addCookies([{ name, value, url: `${COURT}/api/` }])
  await page.goto(COURT + path)
  return page
}
const cookieOf = async (who) => {
  const answer = await fetch(`${COURT}/api/session`, {
    method: 'POST',
    headers: { 'Content-Type': 'application/json' },
    body: JSON.stringify({ user: `${who}-${run}`, password: staff[who] }),
  })
  return answer.headers.get('set-cookie').split(';')[0]
}
const openReview = (reference, who = 'clerk', width = 1440) =>
  openAs(who, `/filings/${organisation}/${run}-${reference}`, width)
let organisation
/** A, and where something is open the Enter that its question takes. */
const accept = async (page) => {
  const before = await heldActs(page).getByRole('button').count()
  await page.keyboard.press('a')
  const question = page.getByRole('dialog', { name: '仍登记立案' })
  await question.or(heldActs(page).getByRole('button').nth(before)).first().waitFor()
  if (await question.count()) await page.keyboard.press('Enter')
}

before(async () => {
  browser = await openBrowser()
  staff.clerk = addStaff(`clerk-${run}`, HERE, 'clerk', '钟衡')
  staff.judge = addStaff(`judge-${run}`, HERE, 'judge', '傅嘉懿')
  staff.other = addStaff(`other-${run}`, ELSEWHERE, 'clerk', '祁安')
  const filed = readdirSync(`${FOLDER}/cases`).map((name) =>
    JSON.parse(readFileSync(`${FOLDER}/cases/${name}/filing.json`, 'utf8')),
  )
  const clerk = `clerk-${filed[0].court.slice(1)}`
  model = atDesk(clerk, passwordOf(clerk), 'show', filed[0].reference).line
  organisation = readFileSync(`${FOLDER}/bank/http.vkey`, 'utf8').split('+')[0]
  const poor = suit('poor')
  poor.participants.find((p) => p.role === 'defendant').address = '云汀市青棠区'
  await fileOne(suit('fine'))
  await fileOne(poor)
})
afterEach(() => closePages(browser))
after(() => closeBrowser(browser))

test('the inbox has what waits for this court, and J, K and Enter open it', async () => {
  const page = await openPage(browser, `${COURT}/`)
  await signIn(page, `clerk-${run}`, staff.clerk)
  await page.getByText('住所地未具体到门牌').first().waitFor()
  await checkPage(page, 'court-inbox')
  await page.keyboard.press('j')
  await page.keyboard.press('Enter')
  await page.getByRole('heading', { name: '核对结果' }).waitFor()
  assert.match(page.url(), /\/filings\//)
  await page.keyboard.press('Escape')
  await page.getByPlaceholder('姓名、案号').fill(`${run}-poor`)
  await page.keyboard.press('Enter')
  await page.getByText('找到 1 件').waitFor()
  await checkPage(page, 'court-search')
})

test('what is due today is the heading, and stands first', async () => {
  const page = await openAs('clerk', '/closed')
  // Nobody waits for a week here: the server's answer is made a week older.
  await page.route('**/api/inbox?view=decide', async (route) => {
    const answer = await (await route.fetch()).json()
    const today = new Date(Date.now() + 8 * 3600e3).toISOString().slice(0, 10)
    const poor = answer.filings.find((f) => f.reference === `${run}-poor`)
    answer.filings.push({ ...poor, reference: 'due', due: today })
    await route.fulfill({ json: answer })
  })
  await page.getByRole('link', { name: '立案审查' }).click()
  await page.getByRole('heading', { name: '1 件须今日作出决定' }).waitFor()
  assert.match(await page.locator('tbody').first().innerText(), /^今日到期/)
  await checkPage(page, 'court-today')
})

test('the one thing to look at is highlighted in the paper, and comes ticked', async () => {
  const page = await openReview('poor')
  await page.getByText('1 处不符').waitFor()
  const lit = page.locator('article .fact.on')
  assert.equal(await lit.innerText(), '云汀市青棠区')
  await checkPage(page, 'court-review')
  await page.getByRole('button', { name: /^标的总额/ }).click()
  await page.locator('article .fact.on[data-sources="/amount"]').first().waitFor()
  assert.ok(!(await lit.allInnerTexts()).includes('云汀市青棠区'))
  await page.keyboard.press('s')
  await page.getByText('一次性告知全部补正事项').waitFor()
  assert.equal(await page.getByRole('checkbox', { checked: true }).count(), 1)
  await checkPage(page, 'court-supplement')
  await page.getByRole('button', { name: /发出 1 项/ }).click()
  await page.getByText('离开页面则立即发出').waitFor()
  // A busy Chromium may end a closed tab before its last script runs; a navigation always waits.
  await page.goto(`${COURT}/closed`)
  const status = await until(async () => {
    const now = atDesk(`clerk-${run}`, staff.clerk, 'show', `${run}-poor`).status
    return now.state === 'supplement_due' && now
  })
  assert.deepEqual(
    status.supplement.reasons.map((r) => r.code),
    ['defendant_unclear'],
  )
})

test('an act is taken back with Z, and given again ends in a case number', async () => {
  const page = await openReview('fine')
  await page.getByText('项未见不符').waitFor()
  await accept(page)
  await page.getByText('秒后发出').waitFor()
  await page.keyboard.press('z')
  await page.getByRole('button', { name: /登记立案/ }).waitFor()
  const { docket } = atDesk(`clerk-${run}`, staff.clerk, 'show', `${run}-fine`).status
  assert.ok(
    docket.every((entry) => entry.by === 'platform'),
    JSON.stringify(docket),
  )
  await accept(page)
  await page.goto(`${COURT}/filings/${organisation}/${run}-fine`)
  await page
    .getByText(/民初.*号/)
    .first()
    .waitFor()
  await page.getByText(/^流程记录 \d+ 条$/).click()
  await checkPage(page, 'court-accepted')
  for (const [name, words] of [
    ['收件回执', '%PDF-'],
    ['证据核验报告', '%PDF-'],
  ]) {
    const path = await page.getByRole('link', { name }).first().getAttribute('href')
    assert.ok((await (await page.request.get(COURT + path)).text()).includes(words), name)
  }
  assert.equal(await page.getByRole('link', { name: '核验报告.txt' }).count(), 0)
})

test('somebody else has decided meanwhile: refused in words', async () => {
  await fileOne(suit('raced'))
  const page = await openReview('raced')
  await page.getByRole('button', { name: /登记立案/ }).waitFor()
  atDesk(`clerk-${run}`, staff.clerk, 'supplement', `${run}-raced`, '--reason', 'claims_unclear')
  await sendNow(page, () => accept(page))
  await page.getByText('在打开后已有变更').waitFor()
})

test("another court's filing is not there, and a judge's act needs a ruling", async () => {
  await fileOne(suit('ruled'))
  const other = await openReview('ruled', 'other')
  await other.getByText('本院无该编号的申请').waitFor()
  const page = await openReview('ruled', 'judge')
  await page.getByRole('button', { name: '作出裁定' }).click()
  assert.equal(await page.getByRole('button', { name: /登记立案/ }).count(), 0)
  const send = page.getByRole('button', { name: /发出裁定书/ })
  assert.ok(await send.isDisabled())
  const pdf = blankPdf(randomBytes(3 << 19).toString('hex'))
  await page.setInputFiles('input[type=file]', {
    name: 'a.txt',
    mimeType: 'text/plain',
    buffer: Buffer.from('no'),
  })
  await page.getByText('所选文件不是 PDF').waitFor()
  await page.setInputFiles('input[type=file]', {
    name: '裁定书.pdf',
    mimeType: 'application/pdf',
    buffer: pdf,
  })
  await send.click()
  await page.getByText('裁定不予受理').first().waitFor()
  const status = await until(() => {
    const now = atDesk(`judge-${run}`, staff.judge, 'show', `${run}-ruled`).status
    return now.state === 'refused' && now
  })
  assert.equal(status.docket.at(-1).files[0].sm3, sm3(pdf))
})

/** A suit with its case number. */
const registered = async (name) => {
  await fileOne(suit(name))
  atDesk(`clerk-${run}`, staff.clerk, 'accept', `${run}-${name}`)
  return until(() => {
    const now = atDesk(`clerk-${run}`, staff.clerk, 'show', `${run}-${name}`).status
    return now.case_number && now
  })
}
const PDF = blankPdf('stamped')
const pickPdf = (page, name) =>
  page.setInputFiles('input[type=file]', { name, mimeType: 'application/pdf', buffer: PDF })

test('a clerk sends the notice of acceptance that the case system did not bring', async () => {
  const { case_number: number } = await registered('noticed')
  const list = await openAs('clerk', '/notices')
  await list.getByText(number).waitFor()
  await checkPage(list, 'court-notices')
  const page = await openReview('noticed')
  await page.getByRole('button', { name: '发受理案件通知书' }).click()
  const send = page.getByRole('button', { name: '发出通知书' })
  assert.ok(await send.isDisabled())
  await pickPdf(page, '受理案件通知书.pdf')
  await checkPage(page, 'court-notice')
  await page.setViewportSize({ width: 390, height: 844 })
  await checkPage(page, 'court-notice-390')
  await send.click()
  await page.getByRole('button', { name: '发受理案件通知书' }).waitFor({ state: 'detached' })
  const { docket } = atDesk(`clerk-${run}`, staff.clerk, 'show', `${run}-noticed`).status
  assert.equal(docket.find((entry) => entry.code === 'notice').files[0].sm3, sm3(PDF))
  await list.reload()
  await list.getByRole('heading', { level: 1 }).waitFor()
  assert.equal(await list.getByText(number).count(), 0)
})

test('a step that is dated after its entry is marked as one to check', async () => {
  await registered('ahead')
  const page = await openAs('clerk', `/cases/${organisation}/${run}-ahead`)
  const trail = page.getByRole('region', { name: '流程记录' })
  await trail.waitFor()
  assert.equal(await trail.getByText('日期晚于录入日').count(), 0)
  await page.route('**/api/cases/*/*', async (route) => {
    const response = await route.fetch()
    if (response.status() !== 200) return route.fulfill({ response })
    const json = await response.json()
    json.docket.at(-1).when = '2099-01-05T10:00:00.000+08:00'
    await route.fulfill({ response, json })
  })
  await page.reload()
  await trail.getByText('日期晚于录入日，请核对').waitFor()
  await page.unrouteAll({ behavior: 'ignoreErrors' })
})

test('a judge lands on his own cases, and can still open the inbox', async () => {
  const page = await openAs('judge', '/')
  await page.waitForURL(/\/cases$/)
  await page.getByRole('link', { name: '立案审查' }).click()
  await page.reload()
  await page.locator('nav a[aria-current]', { hasText: '立案审查' }).waitFor()
})

test('a judge rules on a withdrawal, which waits in his list', async () => {
  const { case_number: number } = await registered('asked')
  await upload(PDF)
  await fileOne({
    reference: `${run}-asked-C1`,
    kind: 'withdrawal',
    court: HERE,
    about: `${run}-asked`,
    documents: [{ slot: 'withdrawal_request', name: '撤诉申请书.pdf', sm3: sm3(PDF) }],
  })
  const list = await openAs('judge', '/requests')
  await list.getByText(number).waitFor()
  const page = await openReview('asked', 'judge')
  await page.getByRole('button', { name: '作出裁定' }).click()
  await page.getByText('裁定不准许撤诉').click()
  await pickPdf(page, '裁定书.pdf')
  await checkPage(page, 'court-request')
  await page.getByRole('button', { name: /发出裁定书/ }).click()
  const own = await until(() => {
    const { status } = atDesk(`judge-${run}`, staff.judge, 'show', `${run}-asked-C1`)
    return status.state === 'refused' && status
  })
  assert.equal(own.docket.at(-1).files[0].sm3, sm3(PDF))
  assert.notEqual(
    atDesk(`judge-${run}`, staff.judge, 'show', `${run}-asked`).status.state,
    'withdrawn',
  )
})

test('an act that never arrived is asked about at the next visit', async () => {
  await fileOne(suit('lost'))
  const page = await openReview('lost')
  await page.getByRole('button', { name: /登记立案/ }).waitFor()
  await accept(page)
  await page.getByText('秒后发出').waitFor()
  page.goto('chrome://crash').catch(() => {}) // nothing of the page runs any more
  await page.waitForEvent('crash')
  const next = await page.context().newPage()
  await next.goto(`${COURT}/`)
  await next.getByText('“登记立案”未能发出').waitFor()
  await next.getByRole('button', { name: '立即发出' }).click()
  await until(() => {
    const { docket } = atDesk(`clerk-${run}`, staff.clerk, 'show', `${run}-lost`).status
    return docket.some((entry) => entry.code === 'approved')
  })
})

test('the server itself refuses who may not, whatever the page shows', async () => {
  await fileOne(suit('guarded'))
  const post = async (who, act) => {
    const Cookie = (cookies[who] ??= await cookieOf(who))
    const session = await fetch(`${COURT}/api/session`, { headers: { Cookie } })
    const { csrf } = await session.json()
    const said = await fetch(`${COURT}/api/filings/${organisation}/${run}-guarded/acts`, {
      method: 'POST',
      headers: {
        'Content-Type': 'application/json',
        Cookie,
        'X-Csrf-Token': csrf,
      },
      body: JSON.stringify({ act }),
    })
    return [said.status, (await said.json()).detail]
  }
  assert.deepEqual(await post('judge', 'accept'), [403, '当前角色无权办理此操作'])
  assert.deepEqual(await post('clerk', 'refuse'), [403, '当前角色无权办理此操作'])
  assert.deepEqual(await post('other', 'accept'), [404, '本院无该编号的申请'])
  assert.equal((await post('clerk', 'burn'))[0], 400)
})

test('evidence that does not match stands first, with what the gate found', async () => {
  const changed = suit('differs')
  const other = Buffer.from(`%PDF-1.4\n${run}\n%%EOF\n`)
  await upload(other)
  const item = changed.evidence.find((e) => e.certificate)
  item.sm3 = sm3(other)
  await fileOne(changed)
  const page = await openReview('differs')
  await page.getByRole('button', { name: `证据 ${item.number} 文件与存证不符` }).waitFor()
  await page.getByText('逐项结果').first().click()
  await checkPage(page, 'court-differs')
})

const isApproved = (name) =>
  atDesk(`clerk-${run}`, staff.clerk, 'show', `${run}-${name}`).status.docket.some(
    (entry) => entry.code === 'approved',
  )
const holdKey = async (page, key) => {
  for (let i = 0; i < 30; i++) await page.keyboard.down(key)
}
/** The first of these filings, with the others behind it, while no time passes. */
const openRow = async (prefix) => {
  const page = await openAs('clerk', '/closed')
  await stopClock(page)
  await page.goto(`${COURT}/?q=${run}-${prefix}`)
  await page.locator('tbody a').last().waitFor()
  await page.keyboard.press('Enter')
  await page.getByRole('button', { name: /^登记立案/ }).waitFor()
  return page
}
const shownName = (page) => page.url().split(`${run}-`)[1]
const untilNext = async (page, before) => {
  await page.getByText(new RegExp(`编号 ${run}-(?!${before})`)).waitFor()
  return shownName(page)
}

test('a held key decides one filing, and each act has ten seconds of its own', async () => {
  for (const n of [1, 2, 3, 4]) await fileOne(suit(`key${n}`))
  delete cookies.clerk // a session of its own, since this one signs out
  const page = await openRow('key')
  const buttons = heldActs(page).getByRole('button')
  const first = shownName(page)
  await accept(page)
  const second = await untilNext(page, first)
  for (const key of ['a', 'Enter']) {
    await page.evaluate((key) => {
      for (let i = 0; i < 30; i++)
        document.body.dispatchEvent(
          new KeyboardEvent('keydown', { key, repeat: true, bubbles: true }),
        )
    }, key)
  }
  assert.deepEqual([await buttons.count(), await page.getByRole('dialog').count()], [1, 0])
  await page.clock.runFor(6000)
  await accept(page)
  const third = await untilNext(page, second)
  await accept(page)
  const fourth = await untilNext(page, third)
  assert.deepEqual((await heldActs(page).innerText()).match(/\d+(?= 秒后)/g), ['10', '10', '4'])
  assert.ok(!isApproved(first), 'a later act does not send off the one before')
  if (process.env.SHOTS) await page.screenshot({ path: `${process.env.SHOTS}/court-held.png` })

  await holdKey(page, 'z')
  await page.keyboard.up('z')
  assert.equal(await untilNext(page, fourth), third, 'Z takes the newest, and that alone')
  assert.equal(await buttons.count(), 2)
  await page.clock.runFor(4000)
  await until(() => isApproved(first))
  assert.ok(!isApproved(second))
  await accept(page)
  await buttons.nth(1).waitFor()
  await page.getByRole('button', { name: '退出' }).click()
  await until(() => isApproved(second) && isApproved(third))
  delete cookies.clerk
  assert.ok(!isApproved(fourth))
})

test('where something is open the first press only asks, however long it lasts', async () => {
  for (const n of [1, 2]) {
    const poor = suit(`open${n}`)
    poor.participants.find((p) => p.role === 'defendant').address = '云汀市青棠区'
    await fileOne(poor)
  }
  const page = await openAs('clerk', `/?q=${run}-open`)
  await page.locator('tbody a').first().click()
  const button = page.getByRole('button', { name: /^登记立案/ })
  const question = page.getByRole('dialog', { name: '仍登记立案' })
  for (const press of [
    () => holdKey(page, 'a').then(() => page.keyboard.up('a')),
    () =>
      button
        .focus()
        .then(() => holdKey(page, 'Enter'))
        .then(() => page.keyboard.up('Enter')),
    () =>
      button
        .focus()
        .then(() => holdKey(page, 'Space'))
        .then(() => page.keyboard.up('Space')),
    () => button.dblclick(),
  ]) {
    await button.waitFor()
    await press()
    await question.getByText('住所地未具体到门牌').waitFor()
    assert.equal(await page.getByText('秒后发出').count(), 0)
    await page.keyboard.press('Escape')
    await question.waitFor({ state: 'detached' })
  }
  await page.mouse.move(0, 0)
  await page.keyboard.press('a')
  await checkPage(page, 'court-ask')
  await page.setViewportSize({ width: 390, height: 844 })
  await checkPage(page, 'court-ask-390')
  await page.setViewportSize({ width: 1440, height: 900 })
  await page.keyboard.press('s')
  const tenth = page.getByRole('dialog', { name: '要求补正' }).getByRole('checkbox').nth(9)
  const wasTicked = await tenth.isChecked()
  await page.keyboard.press('0')
  assert.equal(await tenth.isChecked(), !wasTicked)
  await page.keyboard.press('t')
  const courts = page.getByRole('dialog', { name: '移送' })
  await courts.locator(':focus').waitFor({ state: 'attached' })
  await page.keyboard.press('2')
  assert.ok(await courts.getByRole('radio').nth(1).isChecked())
  await checkPage(page, 'court-transfer')
})

test('a wrong registration is corrected with a reason, or goes to the judge or elsewhere', async () => {
  await registered('wrong')
  const page = await openReview('wrong')
  const sheet = page.getByRole('dialog', { name: '更正登记' })
  const send = sheet.getByRole('button', { name: /提交更正/ })
  /** The case system goes on meanwhile, and what was seen before its news is refused. */
  const correct = async (choose, reason, done) => {
    for (;;) {
      await page.getByRole('button', { name: '更正登记' }).click()
      await choose()
      await sheet.getByLabel('理由').fill(reason)
      await sendNow(page, () => send.click())
      const stale = heldActs(page).getByRole('button', { name: '知道了' })
      await done.or(stale).first().waitFor()
      if (!(await stale.count())) return
      await heldActs(page).getByText('在打开后已有变更').waitFor()
      await stale.click()
      await page.goto(`${COURT}/filings/${organisation}/${run}-wrong`)
    }
  }
  const strip = page.getByRole('region', { name: '登记更正' })
  await correct(
    async () => {
      await sheet.getByText('登记信息有误').click()
      await sheet.getByLabel('更正项目').selectOption({ label: '被告一的住所地' })
      await sheet.getByLabel('更正为').fill('山东省云汀市青棠区槐荫巷17号')
      assert.ok(await send.isDisabled(), 'not without a reason')
      await checkPage(page, 'court-correct')
      await page.setViewportSize({ width: 390, height: 844 })
      await checkPage(page, 'court-correct-390')
      await page.setViewportSize({ width: 1440, height: 900 })
    },
    '门牌录错了',
    strip.getByText('钟衡更正登记：门牌录错了'),
  )
  await strip.getByText('更正为 山东省云汀市青棠区槐荫巷17号').waitFor()
  await page.getByText(/^流程记录 \d+ 条/).click()
  await page.locator('.docket li', { hasText: '同意立案' }).getByText('钟衡').waitFor()
  await checkPage(page, 'court-corrected')

  const ask = () => sheet.getByText('不应受理').click()
  await correct(ask, '合同约定仲裁', strip.getByText('请法官审查'))
  const judge = await openAs('judge', '/requests')
  await judge.locator(`a[href$="${run}-wrong"]`).click()
  await judge.getByText('钟衡提请法官审查是否应予受理：合同约定仲裁').waitFor()
  await judge.getByRole('button', { name: '作出裁定' }).click()
  await judge.getByText('裁定驳回起诉').first().waitFor()
  await checkPage(judge, 'court-referred')
  atDesk(`judge-${run}`, staff.judge, 'uphold', `${run}-wrong`, '--text', '仲裁条款无效')

  await page.reload()
  const elsewhere = async () => {
    await sheet.getByText('不属于本院管辖').click()
    await page.keyboard.press('1')
  }
  await correct(elsewhere, '约定由别的法院管辖', page.getByText(/钟衡移送.*：约定由别的法院管辖/))
  await page.goto(`${COURT}/?q=${run}-wrong`)
  await page.getByRole('heading', { name: '1 件已移送其他法院' }).waitFor()
  await checkPage(page, 'court-sent-away')
})

test('the pages fit narrow windows', async () => {
  for (const width of [768, 390]) {
    await checkPage(await ready(await openReview('poor', 'clerk', width)), `court-review-${width}`)
    const page = await openAs('clerk', '/', width)
    await page.getByRole('table').waitFor()
    await checkPage(page, `court-inbox-${width}`)
  }
})
const ready = async (page) => {
  await page.getByRole('heading', { name: '证据' }).waitFor()
  return page
}
