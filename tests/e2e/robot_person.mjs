// A member of staff at the old systems, with real mouse and keys, in the browser whose debugging port is
// given: robot_person.mjs PORT TASK JSON. She goes by the words on the screen; `lay` of the JSON has them.
// She is no machine: she mistypes, opens the wrong thing, presses Enter, pastes, looks again.
import { readFileSync } from 'node:fs'
import { chromium } from '../../web/node_modules/playwright-core/index.mjs'
import { isHeard } from './recorder_listening.mjs'

const [port, task, given] = process.argv.slice(2)
const { lay, contract, other, account, values, captcha } = JSON.parse(given)
const words = lay?.labels
const browser = await chromium.connectOverCDP(`http://127.0.0.1:${port}`)
const [context] = browser.contexts()
const accept = (page) => page.on('dialog', (dialog) => dialog.accept())
context.pages().forEach(accept)
context.on('page', accept)
const PATIENCE_MS = 60_000
context.setDefaultTimeout(PATIENCE_MS)
const page = context.pages()[0]

const exact = (text) => new RegExp(`^\\s*${text.replace(/[.*+?^${}()|[\]\\]/g, '\\$&')}\\s*$`)
const press = async (where, text) => {
  const ways = [
    where.getByRole('button', { name: exact(text) }),
    where.getByRole('link', { name: exact(text) }),
    where.getByText(exact(text)),
  ]
  await ways[0].or(ways[1]).or(ways[2]).first().waitFor()
  for (const way of ways) if (await way.count()) return way.first().click()
}
/** The control behind a label. */
const beside = async (where, label) => {
  const handle = await where.evaluateHandle((wanted) => {
    const bare = (text) => text.replace(/[\s*：:　]/g, '')
    const all = [...document.querySelectorAll('td, label, span')].filter((e) => e.offsetParent)
    const from = all.find((e) => bare(e.textContent) === bare(wanted))
    const controls = document.querySelectorAll('input:not([type=hidden]), select, textarea')
    return [...controls].find((c) => c.offsetParent && from.compareDocumentPosition(c) & 4)
  }, label)
  return handle.asElement()
}
const type = async (control, text) => {
  await control.click()
  await control.fill('')
  await control.type(text)
}
const put = async (where, label, text) => type(await beside(where, label), text)
/** In place of what stands there. */
const paste = async (control, text) => {
  await control.click({ clickCount: 3 })
  await page.keyboard.insertText(text)
}

// --- the loan ledger --------------------------------------------------------------------------------

const frameAt = async (path) => {
  for (;;) {
    const found = page.frames().find((frame) => frame.url().includes(path))
    if (found) return found
    await page.waitForEvent('framenavigated')
  }
}
/** The window or frame that has the loan's details. */
const openLoan = async (main, number) => {
  if (lay.detail_in === 'popup') {
    const opened = context.waitForEvent('page')
    await main.getByText(number).click()
    const view = await opened
    await view.waitForSelector('table.detail')
    await isHeard(view)
    return view
  }
  if (lay.list.includes('pick')) {
    await main.locator('input[type=radio]').first().check()
    await press(main, words.open)
  } else await main.getByText(number).click()
  await main.waitForSelector('table.detail')
  await isHeard(page)
  return main
}
const ledger = async () => {
  await put(page, words.branch, account.机构)
  await put(page, words.user, account.用户)
  await put(page, words.password, account.密码)
  await page.keyboard.press('Enter')
  await page.waitForFunction(() => window.frames.length > 2)
  const menu = await frameAt(lay.paths.menu)
  const main = page.frame({ name: lay.main })
  const [group, entries] = lay.menu.find(([, all]) => all.some(([, to]) => to === lay.paths.list))
  const entry = (path) => menu.getByText(entries.find(([, to]) => to === path)[0], { exact: true })
  await menu.getByText(group).click()
  await entry(lay.paths.closed).click() // which she may not use
  await main.waitForURL(`**${lay.paths.welcome}`)
  const seek = async (write) => {
    await entry(lay.paths.list).click()
    await main.waitForURL(`**${lay.paths.list}`)
    await main.waitForSelector('form[name=queryForm]')
    await write(await beside(main, words.contract_no))
    await press(main, words.query)
    await main.waitForSelector('table.grid tr:nth-child(2)')
  }
  await seek((field) => type(field, other)) // the number in the line above
  const wrong = await openLoan(main, other)
  if (wrong !== main) await wrong.close()
  await seek((field) => paste(field, `${contract} `)) // with a blank that was copied along
  await page.mouse.wheel(0, 300)
  let view = await openLoan(main, contract)
  if (view !== main) {
    await view.close() // too early
    view = await openLoan(main, contract)
  }
  const [first, second, ...rest] = lay.tabs.filter((tab) => tab !== 'detail')
  for (const tab of [first, second, first, ...rest]) {
    await view.locator('table.tabs').getByText(words[`tab_${tab}`], { exact: true }).click()
    await view.waitForURL(`**${lay.paths[tab]}?*`)
    await view.waitForSelector('table.grid')
    await isHeard(view === main ? page : view)
  }
  if (view !== main) await view.close()
  const [shelf, lists] = lay.menu.find(([, all]) => all.some(([, to]) => to === lay.paths.codes))
  await menu.getByText(shelf).click()
  await menu.getByText(lists.find(([, to]) => to === lay.paths.codes)[0], { exact: true }).click()
  await main.waitForURL(`**${lay.paths.codes}`)
  await isHeard(page)
}

// --- the pledges of tests/support/robots/pledge_site.py ------------------------------------------------------

const pledges = async () => {
  for (const end of ['登录信息已过期', '权证号']) {
    await put(page, '用户名', account.用户)
    await put(page, '密码', account.密码)
    await page.keyboard.press('Enter')
    await page.getByText('贷后管理').hover()
    await isHeard(page)
    await page.getByText('押品台账').click()
    await type(page.locator('#no'), contract)
    await page.keyboard.press('Enter')
    await page.getByText(end).waitFor()
    await isHeard(page)
  }
  await press(page, '3')
  await page.getByText('Q114').waitFor()
  await isHeard(page)
}

// --- the image archive ------------------------------------------------------------------------------

const archive = async () => {
  await type(page.getByPlaceholder(words.user), account.用户)
  await type(page.getByPlaceholder(words.password), account.密码)
  await page.keyboard.press('Enter')
  const open = async () => {
    await page.waitForSelector('#q')
    const link = page.getByRole('link', { name: words.open, exact: true })
    while (!(await link.count())) {
      await put(page, words.number, contract) // busy now and then: she tries again
      await page.keyboard.press('Enter')
      await page.waitForFunction(() => document.getElementById('wait').style.display === 'none')
    }
    const opened = lay.target === '_blank' ? context.waitForEvent('page') : page
    await link.first().click()
    const view = await opened
    await view.waitForSelector('.thumb img')
    await isHeard(view)
    return view
  }
  const early = await open()
  if (early === page) await page.goBack()
  else await early.close()
  const view = await open()
  await press(view, words.zip)
  await press(view, '确定') // what for, it asks
  await view.locator('#why').selectOption({ index: 1 })
  await press(view, '确定')
  const coming = view.waitForEvent('download')
  await view.getByText(words.ready).click()
  await (await coming).path()
}

// --- the customer system ----------------------------------------------------------------------------

/** Masked values beside their eyes; the second layout asks why, and hides them again soon. */
const reveal = async (key) => {
  const line = page.locator('.di', { hasText: words[key] }).last()
  const shown = line.locator('.val', { hasNotText: '**' })
  do {
    await line.locator('.eye').click() // again where the page has drawn itself anew
    if (lay.reasons.length)
      await page.getByText(lay.reasons.find((reason) => reason.includes('诉讼'))).click()
  } while (
    !(await shown.waitFor({ timeout: 4000 }).then(
      () => true,
      () => false,
    ))
  )
}
const customer = async () => {
  await type(page.getByPlaceholder(words.user), account.用户)
  await type(page.getByPlaceholder(words.password), account.密码)
  await press(page, words.login)
  await page.waitForSelector('.tr .lk')
  const found = async (least, most) =>
    page.waitForFunction(
      ([from, to]) => {
        const { length } = document.querySelectorAll('.tr .lk')
        return length >= from && length <= to && !document.querySelector('.tr .bone')
      },
      [least, most],
    )
  const seek = page.getByPlaceholder(words.seek)
  await paste(seek, `${contract}0`) // this field takes no single keys
  await press(page, words.query)
  await found(0, 0)
  await paste(seek, contract)
  await page.keyboard.press('Enter')
  await found(1, 3)
  const open = async () => {
    await page.locator('.tr .lk').first().dblclick()
    await page.waitForSelector('.tabs')
    await page.locator('.tabbody .spin').waitFor({ state: 'detached' })
    await isHeard(page)
  }
  await open()
  if (lay.detail === 'page') {
    await page.goBack()
    await found(1, 99)
    await paste(seek, contract)
    await press(page, words.query)
    await found(1, 3)
  } else await press(page, words.back)
  await open()
  await page.getByText(words.tab_base, { exact: true }).click()
  await page.locator('.tabbody .spin').waitFor({ state: 'detached' })
  await page.waitForSelector('.desc')
  for (const key of ['phone', 'id_no']) await reveal(key)
  await isHeard(page)
  await page.getByText(words.tab_address, { exact: true }).click()
  await page.waitForSelector('table td')
  await isHeard(page)
}

// --- a court's filing site --------------------------------------------------------------------------

// What the site calls by these keys, in the application by name.
const CASE = {
  court: '受理法院',
  case_kind: '案件类型',
  cause: '案由',
  amount: '标的额',
  mediation: '诉前调解',
  e_service: '电子送达',
  org_type: '原告性质',
  credit_code: '原告信用代码',
  org_address: '原告住所',
  head_name: '负责人姓名',
  head_post: '负责人职务',
  head_phone: '负责人电话',
  agent_name: '代理人姓名',
  agent_kind: '代理人类型',
  agent_id: '代理人身份证号',
  agent_phone: '代理人电话',
  agent_power: '代理权限',
  claims: '诉讼请求',
  facts: '事实与理由',
}
const PARTY = {
  name: '被告名称',
  sex: '性别',
  birth: '出生日期',
  people: '民族',
  id_type: '被告证件类型',
  id_no: '被告证件号码',
  credit_code: '被告信用代码',
  party_org_type: '被告性质',
  head_name: '被告负责人',
  phone: '被告电话',
  address: '被告住所',
}
const SLOTS = {
  complaint: '起诉状',
  identity: '主体材料',
  agency: '委托材料',
  evidence: '证据材料',
  address: '送达地址确认书',
}

/** One field of the court's site, in the way that it wants it. */
const enter = async (key, text) => {
  const label = words[key]
  const control = await beside(page, label)
  const kind = await control.evaluate((el) => `${el.tagName} ${el.type}`)
  if (key === 'court' && lay.court_by_city) {
    await control.selectOption({ label: '云汀市' })
    const box = page.locator('select', {
      has: page.locator('option', { hasText: text }),
    })
    await box.selectOption({ label: text })
  } else if (key === 'cause' && lay.cause_by_search) {
    await type(control, text.slice(0, 4))
    await page.locator('.drop div', { hasText: exact(text) }).click()
  } else if (kind.startsWith('SELECT')) {
    const options = await control.evaluate((el) => [...el.options].map((option) => option.text))
    await control.selectOption({
      label: options.find((option) => option.startsWith(text)),
    })
  } else if (kind === 'INPUT radio') {
    const mark = await control.evaluateHandle((first, wanted) => {
      const all = [...document.getElementsByName(first.name)]
      return all.find((one) => one.parentElement.textContent.trim() === wanted)
    }, text)
    await mark.click()
  } else if (key === 'amount' && lay.amount_unit === '万元') {
    await type(control, (Number(text) / 10000).toFixed(6))
  } else await type(control, text.replace(/\(/g, '（').replace(/\)/g, '）'))
}
const logIn = async () => {
  await press(page, words.enter)
  for (const isRight of [false, true]) {
    await page.waitForFunction(() => document.getElementById('code')?.naturalWidth > 0)
    await put(page, words.user, account.用户)
    await put(page, words.password, account.密码)
    await put(page, words.captcha, isRight ? readFileSync(captcha, 'utf8').trim() : '0')
    const answered = page.waitForEvent('load')
    await page.keyboard.press('Enter')
    await answered
  }
  await page.waitForSelector('table.list')
  if (await page.locator('#mask.show').count()) await press(page, words.known)
}
const readNotice = async () => {
  await press(page, words.new)
  await page.waitForSelector('#text')
  if (lay.notice_tick === 'show') {
    await page.locator('#text').hover()
    await page.mouse.wheel(0, 5000)
    await page.waitForFunction(() => {
      const text = document.getElementById('text')
      return text.scrollTop + text.clientHeight > text.scrollHeight - 8
    })
    await page.locator('#read').click()
  }
  await page.locator('#agree:enabled').click({ timeout: 30_000 })
}
const addParty = async (party) => {
  if (lay.party_button === 'show') await press(page, words.add_party)
  await enter('party_kind', party.当事人类型)
  for (const key of lay.party_fields) if (party[PARTY[key]]) await enter(key, party[PARTY[key]])
  await enter('phone', party.被告电话.slice(1))
  const refused = page.waitForEvent('dialog')
  await press(page, words.add)
  await refused
  await enter('phone', party.被告电话)
  const added = page.waitForEvent('load')
  await press(page, words.add)
  await added
}
const upload = async (slot, files) => {
  const line = page.locator('tr', { hasText: slot.label }).last()
  if (lay.upload_way === 'auto') {
    const asked = page.waitForEvent('filechooser')
    await press(line, words.upload)
    await (await asked).setFiles(files)
  } else {
    await line.locator('input').setInputFiles(files)
    await press(line, words.upload)
  }
  await line.getByText(words.uploaded).last().waitFor()
}
/** A suit, up to the promise that is asked for before it is handed in. */
const court = async () => {
  const suit = values.申请
  await logIn()
  await readNotice()
  for (const [at, step] of lay.steps.entries()) {
    await page.waitForURL(`**/apply/*/${at}`)
    if (step.key === 'parties') for (const party of suit.被告) await addParty(party)
    if (step.key === 'materials')
      for (const slot of lay.slots) await upload(slot, suit.材料[SLOTS[slot.key]])
    for (const key of step.fields)
      if (CASE[key] && !lay.fixed.includes(key)) await enter(key, suit[CASE[key]])
    if (step.fields.includes('amount')) {
      await put(page, words.amount, '1O0') // a letter
      const refused = page.waitForEvent(lay.faults_beside ? 'load' : 'dialog')
      await page.keyboard.press('Enter') // which sends a form of one field, and does nothing in others
      const texts = page.locator('#main input:not([type=hidden], [type=radio])')
      if ((await texts.count()) > 1) await press(page, words.next)
      await refused
      await enter('amount', suit.标的额)
    }
    if (step.key !== 'confirm') await press(page, words.next)
  }
}

await { ledger, pledges, archive, customer, court }[task]()
await browser.close()
