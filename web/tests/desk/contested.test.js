// A contested case from service to judgment, with invented people: the borrower on a phone, the
// guarantor on paper, a clerk and a judge. The bank's process is dead while the defendants answer.
// A repayment that is in none of the bank's records lowers the judged sum. The judgment is
// then struck, and the case goes through a ruling on jurisdiction to a 调解书.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { test } from 'node:test'
import { addStaff } from '../filer.js'
import { checkPhone, download, identify, pdfText, readAsText, sees, tap } from '../party.js'
import { reloadUntil } from '../wait.js'
import { BANK, COURT, FOLDER, openPage, signIn, signInPhone } from '../world.js'
import { callsOf } from './calls.js'
import * as court from './contested_court.js'
import { Loan, SCAN, approve, atStage, clerk as command, day, must, until } from './mending.js'
import { fileSuit } from './mending.js'
import { GUARANTEE, draftProved, feng, guaranteed, open, playRows, yu } from './rows.js'
import { typedByUsers } from '../screen_text.js'

typedByUsers('name', 'sound.jpg', 'answer.txt')
typedByUsers('word', 'HB-sued') // The complaint's own text.

const { PARTY, WORLD_PID, GUZHENG } = process.env
const FIRST_SCREEN_MAX = 120 * 1024
const BORROWER = { name: '林晓蓝', number: new Loan('0').item('loan.party').fields.id_number }
const GUARANTOR = { name: '冯远山', number: '379999197403180179' }
const LAWYER = { name: '韩律', number: '379999199001010010' }
const PHOTO = `${FOLDER}/photo.jpg`
const REASON = '交给了客户经理 <b>{name}</b>，有收条。'

const { sued: loan } = playRows([], ['sued'], ({ sued }) => guaranteed(sued, GUARANTEE))
let browser, clerk, judge, phone, claimed

/** Each step builds on the last, so a failure ends the story. */
let hasFailed = false
const step = (name, play) =>
  test(name, async (t) => {
    if (hasFailed) return t.skip()
    hasFailed = true
    await play()
    hasFailed = false
  })

const staff = async (role, person) => {
  const password = addStaff(`own-${role}`, '鲁9902', role, person)
  const page = await openPage(browser, `${COURT}/cases`, 1366)
  await signIn(page, `own-${role}`, password)
  await page.locator('dialog[open]').waitFor({ state: 'hidden' })
  return page
}
const newPhone = () => openPage(browser, `${PARTY}?case=${encodeURIComponent(loan.number)}`, 390)
const choose = (name, within = phone) => within.getByRole('radio', { name }).check()
const tick = (name) => phone.getByRole('checkbox', { name }).check()
const type = (label, text) => phone.getByLabel(label).fill(text)
const refusal = (page, text) => page.getByRole('alert').filter({ hasText: text }).waitFor()
const fromHome = async (name) => {
  while (!/^\/party\/?$/.test(new URL(phone.url()).pathname)) {
    const here = phone.url()
    await tap(phone, '返回')
    await phone.waitForURL((url) => url.href !== here)
  }
  await tap(phone, name)
}
const reply = async (asks, choice) => {
  await sees(phone, asks)
  assert.equal(await phone.locator(':checked').count(), 0, 'nothing is chosen beforehand')
  await choose(new RegExp(`^${choice}`))
}
const next = () => tap(phone, /下一个|看一遍/)
/** Returns the text of the PDF that the court has made. */
const send = async (button) => {
  await tap(phone, button)
  await sees(phone, '法院收到了')
  return pdfText(await download(phone, '打开交的文件'))
}
const isBankUp = () =>
  fetch(`${BANK}/seal.svg`).then(
    ({ ok }) => ok,
    () => false,
  )
const amountOf = (text) => Number(text.match(/[\d,]+\.\d\d/)[0].replaceAll(',', ''))

step('the bank sues borrower and guarantor, and is then killed', async () => {
  await open(yu, loan)
  await draftProved(loan)
  browser = yu.context().browser()
  await Promise.all([yu.close(), feng.close()])
  await approve(loan.reference)
  await fileSuit(loan.reference)
  await atStage(loan.reference, 'review')
  command('accept', loan.reference)
  loan.number = await until(
    async () => (await must('yu', `suits/${loan.reference}`)).filed.case_number,
  )
  ;[clerk, judge] = await Promise.all([staff('clerk', '钟衡'), staff('judge', '傅嘉懿')])
  process.kill(Number(WORLD_PID), 'SIGUSR1')
  await until(async () => !(await isBankUp()))
})

step('a stranger is refused, and the borrower sees nothing before service', async () => {
  phone = await newPhone()
  await identify(phone, LAWYER.number)
  await refusal(phone, '12368')
  await checkPhone(phone, 'entry')
  await identify(phone, BORROWER.number)
  await sees(phone, '起诉状还没有送达给您')
  assert.equal(new URL(phone.url()).hash, '')
  assert.doesNotMatch(await phone.innerText('main'), /\d\.\d\d|冯远山/)
  await tap(phone, '同意在网上收')
  await sees(phone, '您已同意')
  await checkPhone(phone, 'unserved')
})

step('once served, the first screen shows sum and deadline within 120 KB', async () => {
  for (const { name } of [BORROWER, GUARANTOR]) await court.serve(clerk, loan.reference, name)
  await phone.reload()
  await sees(phone, /还有 (1[5-9]|2\d) 天/)
  const sizes = await phone.evaluate(() =>
    performance.getEntries().flatMap((entry) => entry.encodedBodySize ?? []),
  )
  const bytes = sizes.reduce((sum, size) => sum + size)
  assert.ok(bytes > 30_000 && bytes < FIRST_SCREEN_MAX, `${bytes} bytes`)
  claimed = amountOf(await phone.getByRole('heading', { name: '银行要您还' }).innerText())
  await checkPhone(phone, 'home')
  await tap(phone, '起诉状和金额')
  assert.match(pdfText(await download(phone, /打开.*起诉状/)), /民事起诉状.*林晓蓝/)
  assert.match(await readAsText(phone, /打开.*起诉状/, 'complaint'), /姓名：林晓蓝/)
  const parts = (await phone.locator('.parts li:not(.all)').allInnerTexts()).map(amountOf)
  assert.equal(parts.reduce((sum, part) => sum + part).toFixed(2), claimed.toFixed(2))
  await checkPhone(phone, 'claim')
})

step('a challenge to jurisdiction gets a receipt and can be taken back', async () => {
  await fromHome('答复法院')
  await reply('该不该由这家法院审理？', '该由别的')
  await type('为什么', '我住在澜屿县')
  await checkPhone(phone, 'jurisdiction')
  assert.match(await send('把异议送到法院'), /管辖权异议申请书.*我住在澜屿县/)
  await tap(phone, '撤回这份材料')
  await tap(phone, '确认撤回')
  await sees(phone, '您还没有交过材料')
})

step('what is typed after the session has ended survives the identity check', async () => {
  await fromHome('答复法院')
  await next()
  for (const asks of ['您签过这份合同吗', '钱收到了吗', '说好的还款日', '利率对吗']) {
    await reply(asks, '对')
    await next()
  }
  await reply('还过的钱', '不对')
  await type('哪天还的', day(20))
  await type('多少元', '２万')
  await tap(phone, '下一个')
  await refusal(phone, '“多少元”请只填数字')
  await checkPhone(phone, 'wrong-amount')
  await type('多少元', '５,000')
  await phone.getByLabel('怎么还的').evaluate(async (field, text) => {
    const { csrf } = await (await fetch('/party/api/session')).json()
    await fetch('/party/api/session/end', { method: 'POST', headers: { 'X-Csrf-Token': csrf } })
    field.value = text
    field.dispatchEvent(new Event('input'))
  }, REASON)
  await sees(phone, '请再确认一次是您本人')
  await identify(phone, BORROWER.number)
  assert.equal(await phone.getByLabel('怎么还的').inputValue(), REASON)
  assert.doesNotMatch(await phone.evaluate(() => JSON.stringify(sessionStorage)), /客户经理|民初/)
  await checkPhone(phone, 'question')
})

step('unfit files are refused and the words stay; the photograph gets a receipt', async () => {
  await tap(phone, '加一张照片')
  await type('这是什么', '收条')
  await type('它证明什么', '还过 5,000 元')
  writeFileSync(`${FOLDER}/large.jpg`, Buffer.alloc(21 << 20))
  writeFileSync(`${FOLDER}/sound.jpg`, '#!AMR\n')
  for (const [name, why] of [
    ['large', '最大只能交 20 MB'],
    ['sound', 'PDF'],
  ]) {
    await phone.setInputFiles('input[type=file]', `${FOLDER}/${name}.jpg`)
    await tap(phone, '送到法院')
    await refusal(phone, why)
  }
  assert.doesNotMatch(
    await phone.innerText('main'),
    /法院收到了/,
    'never says 「法院收到了」: of a refused file',
  )
  await checkPhone(phone, 'own-evidence')
  await phone.setInputFiles('input[type=file]', PHOTO)
  await phone.locator('.refusal').waitFor({ state: 'detached' })
  await tap(phone, '送到法院')
  await sees(phone, '存证还没有完成')
  await sees(phone, '还过 5,000 元')
  assert.match(pdfText(await download(phone, '打开回执')), /filing-receipt/)
  await checkPhone(phone, 'receipt')
  await tap(phone, '接着办')
  await sees(phone, '已经交了：收条')
})

step('the answer becomes a 答辩状 in which silence is not consent', async () => {
  for (const [asks, choice] of [
    ['从这天起没有按时还', '对'],
    ['保证人签过', '对'],
    ['这种保证方式', '不清楚'],
    ['本金、利息和总数', '不同意'],
  ]) {
    await next()
    await reply(asks, choice)
  }
  await tick('标的总额')
  await type('说说理由', '少算了 5,000 元')
  await checkPhone(phone, 'claim-question')
  for (const [asks, choice] of [
    ['担保人承担', '同意'],
    ['还有别的理由', '没有'],
    ['愿意请法院调解吗', '愿意'],
  ]) {
    await next()
    await reply(asks, choice)
  }
  await next()
  await tap(phone, '还过的钱')
  await type('多少元', '五千')
  await phone.goBack()
  await tap(phone, '签名，送到法院')
  await refusal(phone, '“多少元”请只填数字')
  await tap(phone, '还过的钱')
  await type('多少元', '5,000')
  await phone.goBack()
  assert.match(pdfText(await download(phone, '先看看答辩状')), /答辩人（签字、盖章）/)
  assert.match(await readAsText(phone, '先看看答辩状', 'answer'), /无（已勾选）\s*有（未勾选）/)
  await phone.reload()
  await sees(phone, '2 处不对或不同意，1 处不清楚')
  await sees(phone, '您就同意了银行的 1 项要求')
  await checkPhone(phone, 'sign')
  const text = await send('签名，送到法院')
  for (const words of [
    loan.number,
    '对借款利率有无异议无☑有□',
    '对本金有无异议无□有□',
    '对保证方式有无异议无□有□',
    '对担保权利诉请有无异议无☑有□',
    `还款5,000.00元没有计入。${REASON.replace(' ', '')}`,
    '答辩人：林晓蓝',
  ])
    assert.ok(text.includes(words), words)
  assert.match(text, /证据清单.{0,20}收条/)
})

step('the borrower corrects the address that the bank gave', async () => {
  await tap(phone, '下一步：确认收文件的地址')
  assert.ok(await phone.getByLabel('收文件的地址').inputValue())
  await type('收文件的地址', '澜屿县新街9号')
  await type('电话', '15400000009')
  await checkPhone(phone, 'address')
  assert.match(await send('签名，送到法院'), /送达地址确认书.*澜屿县新街9号.*15400000009/)
})

step('the borrower objects to evidence, makes a request and an offer, and chooses', async () => {
  await fromHome('银行的证据')
  await sees(phone, '存证以前有没有改过')
  await checkPhone(phone, 'evidence')
  await tap(phone, /^\d+\. .*还款/)
  await tick('不是真的')
  await type('说说理由', '少了一笔')
  await checkPhone(phone, 'dispute')
  assert.match(await send('送到法院'), /质证意见.*还款.*真实性☑合法性□.*少了一笔/)

  await fromHome('向法院申请')
  await choose('请法院调查取证')
  await type('具体要求', '请调取👍 رەھمەت')
  await refusal(phone, '印不出“👍”“ر”')
  await phone.reload()
  await sees(phone, '拍照交给法院')
  await checkPhone(phone, 'unprintable')
  await phone.context().setOffline(true)
  await type('具体要求', '请调取支行的收款记录')
  await refusal(phone, '还没有存到法院')
  await phone.context().setOffline(false)
  await phone.getByRole('alert').waitFor({ state: 'detached' })
  phone.said = phone.said.filter((text) => !text.includes('ERR_INTERNET_DISCONNECTED'))
  await phone.reload()
  await sees(phone, '您想请法院做什么')
  await checkPhone(phone, 'request')
  assert.match(await send('送到法院'), /调查取证☑.*收款记录/)

  await fromHome('想分期还')
  await choose('12 个月')
  await checkPhone(phone, 'offer')
  assert.match(await send('请法院调解'), /分12个月还款，每月8,\d{3}\.\d\d元/)

  await fromHome('网上办，还是到法院')
  await choose('到法院', phone.getByRole('group', { name: '开庭' }))
  await sees(phone, '法院已记下：到法院办')
  await checkPhone(phone, 'online')
})

const appoint = async ({ name, number }, relation) => {
  await fromHome('请人代理')
  const typed = { 姓名: name, 身份证号码: number, 关系: relation, 委托到: day(-90) }
  for (const [label, text] of Object.entries(typed)) await type(label, text)
  await choose('一般授权')
  await tap(phone, '请法院审核')
  await sees(phone, '正在等法院审核')
  await court.allowAgent(clerk, loan.reference)
}

step('a lawyer sees the case once the clerk allows it, and until he is dismissed', async () => {
  await appoint(LAWYER, '律师')
  await checkPhone(phone, 'agents')
  const lawyer = await newPhone()
  await identify(lawyer, LAWYER.number)
  await sees(lawyer, '您是林晓蓝的代理人')
  await tap(phone, '解除委托')
  await phone.getByRole('heading', { name: LAWYER.name }).waitFor({ state: 'detached' })
  await lawyer.reload()
  await sees(lawyer, '您收到法院的文件了吗')
  await lawyer.context().close()
})

step("the guarantor answers on paper, and the clerk's code shows him only his own", async () => {
  const page = await newPhone()
  await tap(page, '不想在手机上办')
  const buffer = await download(page, '下载答辩状')
  assert.doesNotMatch(pdfText(buffer), /☑|不详|林晓蓝/)
  for (const name of ['授权委托书', '证据清单'])
    assert.match(pdfText(await download(page, `下载${name}`)), new RegExp(`${name}.*共1页`))
  await checkPhone(page, 'paper')
  await court.enterPaperAnswer(clerk, loan.reference, GUARANTOR.name, { ...SCAN, buffer })
  const code = await court.handOutCode(clerk, loan.reference, GUARANTOR.name)
  await tap(page, '返回')
  await tap(page, '我有法院给的访问码')
  await page.getByLabel('案号').fill(loan.number.replace(/[（）号]/g, ' '))
  await page.getByLabel('身份证号码').fill(GUARANTOR.number)
  await page.getByLabel('访问码').fill(code)
  await tap(page, '查看案件')
  await sees(page, '您是担保人')
  await checkPhone(page, 'guarantor')
  await tap(page, '法院收到的')
  await sees(page, '法院收到 1 件')
  await page.context().close()
})

step('one person who acts for two defendants has two separate drafts', async () => {
  await appoint(GUARANTOR, '配偶')
  const page = await newPhone()
  await identify(page, GUARANTOR.number)
  for (const [before, typed] of [
    ['', '甲'],
    ['', '乙'],
    ['甲', '丙'],
  ]) {
    const change = await page.getByRole('button', { name: '改办' }).innerText()
    await tap(page, '向法院申请')
    assert.equal(await page.getByLabel('具体要求').inputValue(), before)
    await page.getByLabel('具体要求').fill(typed)
    await tap(page, '返回')
    await tap(page, change)
    await page.getByRole('button', { name: '改办' }).filter({ hasNotText: change }).waitFor()
  }
  await tap(page, '退出')
  await sees(page, '您收到法院的文件了吗')
  await page.context().close()
})

step(
  'when the bank is back, the photograph gets its certificate and reaches the bank',
  async () => {
    assert.equal(await isBankUp(), false)
    process.kill(Number(WORLD_PID), 'SIGUSR2')
    await until(isBankUp)
    await fromHome('法院收到的')
    await sees(phone, '法院收到 6 件')
    await checkPhone(phone, 'sent')
    await tap(phone, '收条')
    assert.ok(readFileSync(PHOTO).equals(await download(phone, '打开交的文件')))
    await reloadUntil(phone, phone.getByRole('button', { name: '保存存证证书' }))
    const [certificate, policy] = [`${FOLDER}/photo.gzcert`, `${FOLDER}/court.policy`]
    writeFileSync(certificate, await download(phone, '保存存证证书'))
    writeFileSync(policy, await (await fetch(`${COURT}/open/api/policy`)).text())
    execFileSync(GUZHENG, ['verify', '--policy', policy, certificate, PHOTO])
    await court.forwardAll(clerk, loan.reference)
    const officer = await callsOf('yu')
    await until(async () =>
      JSON.stringify(await officer(`suits/${loan.reference}/timeline`)).includes('当事人提交证据'),
    )
  },
)

step('the guarantor reads what the clerk has shared', async () => {
  const page = await openPage(browser, `${PARTY}?case=${encodeURIComponent(loan.number)}`, 360)
  await identify(page, GUARANTOR.number)
  const change = page.getByRole('button', { name: '改办' })
  if ((await change.innerText()).includes(GUARANTOR.name)) await change.click()
  await sees(page, `${GUARANTOR.name}是担保人`)
  await tap(page, '其他被告交的')
  await sees(page, '被告一证据1：收条')
  await sees(page, '有 1 份材料没有在网上转给您')
  assert.doesNotMatch(await page.innerText('main'), /调解方案|调查取证/)
  await checkPhone(page, 'others')
  await page.context().close()
})

step('the judge finds the repayment, and the borrower reads the lower sum', async () => {
  await court.decideRequests(judge, loan.reference)
  const total = await court.makeFindings(judge, loan.reference)
  // The repayment also saves up to 20 days of interest at 5.4 %, which is 15 yuan.
  const saved = claimed - amountOf(total)
  assert.ok(saved > 5000 && saved < 5016, `${claimed} less ${total}`)
  await court.enterAttendance(clerk, loan.reference)
  const judgment = await court.giveJudgment(judge, loan.reference, total)
  await phone.goto(PARTY)
  await sees(phone, '判决书还没有送达给您')
  assert.ok(!(await phone.innerText('main')).includes(total))
  await court.serveJudgment(clerk, loan.reference, BORROWER.name)
  await phone.reload()
  await sees(phone, total)
  assert.ok(judgment.buffer.equals(await download(phone, '打开判决书')))
  assert.match(pdfText(await download(phone, '下载上诉状')), /民事上诉状.*民初.*林晓蓝/)
  await checkPhone(phone, 'judgment')
  await tap(phone, '法院收到的')
  await sees(phone, '法官已准许')
})

step('a ruling on jurisdiction leads his first page', async () => {
  await court.strikeJudgment(judge, loan.reference)
  await court.rejectChallenge(judge, clerk, loan.reference, BORROWER.name, SCAN)
  await phone.goto(PARTY)
  await sees(phone, '不服的，最晚在这天上诉')
  await checkPhone(phone, 'ruling')
})

step('he agrees to a plan at the bank, which asks the court for a 调解书', async () => {
  const password = 'a long password of a borrower'
  const account = ['--config', `${FOLDER}/bank/config.yaml`, '--role', 'borrower', '--by', 'test']
  execFileSync(GUZHENG, ['account', 'add', ...account], {
    input: `${BORROWER.number}\n${password}\n`,
  })
  const calls = Object.fromEntries(
    await Promise.all(['yu', 'feng'].map(async (who) => [who, await callsOf(who)])),
  )
  const call = async (who, path, body) => {
    const answer = await calls[who](path, body)
    assert.equal(answer.detail, undefined)
    return answer
  }
  const events = `settlements/${loan.id}/events`
  await call('yu', events, { act: 'propose', number: 0, parts: '3', from: day(-10) })
  await call('feng', events, { act: 'agree', number: 1 })
  const page = await openPage(browser, `${BANK}/phone`, 390)
  await signInPhone(page, BORROWER.number, password)
  await tap(page, '银行提出了还款方案')
  await tap(page, '同意方案')
  await tap(page, '确认同意')
  await sees(page, '下一次')
  await page.context().close()
  const path = `suits/${loan.reference}/motions`
  const { fields } = (await call('yu', path)).offers.find(({ kind }) => kind === 'settlement').act
  const answers = Object.fromEntries(
    fields.map(({ key, known }) => [key, known ?? (/^liable/.test(key) ? '连带责任' : '')]),
  )
  let { motion } = await call('yu', path, { ...answers, act: 'draft', kind: 'settlement' })
  for (const [who, act] of Object.entries({ yu: 'submit', feng: 'approve' }))
    ({ motion } = await call(who, `${path}/${motion.reference}`, {
      act,
      version: motion.version,
      confirm: act === 'approve',
    }))
  await reloadUntil(phone, phone.getByRole('link', { name: '查看方案并答复' }))
})

step('both defendants confirm the plan, and he reads the instalments of the 调解书', async () => {
  await checkPhone(phone, 'asked')
  await tap(phone, '查看方案并答复')
  await choose('同意这个方案')
  await checkPhone(phone, 'plan')
  assert.match(await send('签名，送到法院'), /同意上述方案☑/)
  await court.issueMediation(judge, clerk, loan.reference, GUARANTOR.name, SCAN)
  await court.serveJudgment(clerk, loan.reference, BORROWER.name)
  await phone.goto(PARTY)
  await sees(phone, /第 1 期 .* 元，最晚在这天还/)
  await checkPhone(phone, 'mediated')
})
