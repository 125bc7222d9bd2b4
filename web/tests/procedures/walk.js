// The browser's part of tests/web/test_procedures.py, which restarts the bank between the days.
import assert from 'node:assert/strict'
import { BANK, checkPage, openBrowser, openPage, signIn, signInPhone } from '../world.js'

const { CUSTOMER, CUSTOMER_PASSWORD, PASSWORD, PROOF, SUIT } = process.env
const browser = await openBrowser()
const pages = {}
const see = (page, text) => page.getByText(text).first().waitFor()

const as = async (name, path) => {
  if (pages[name]) await pages[name].goto(BANK + path)
  else if (name === 'customer') {
    pages[name] = await openPage(browser, BANK + path, 360)
    await signInPhone(pages[name], CUSTOMER, CUSTOMER_PASSWORD)
  } else {
    pages[name] = await openPage(browser, BANK + path)
    await signIn(pages[name], name, PASSWORD)
  }
  return pages[name]
}

/** A value in brackets is a choice. */
const submit = async (page, name, values = {}) => {
  const form = page.getByRole('form', { name })
  for (const [label, value] of Object.entries(values)) {
    if (!Array.isArray(value)) {
      await form.getByLabel(label).fill(value)
      await form.getByLabel(label).blur()
    } else if (await form.getByRole('radiogroup', { name: label }).count())
      await form
        .getByRole('radiogroup', { name: label })
        .getByText(value[0], { exact: true })
        .click()
    else {
      await form.getByLabel(label).click({ force: true })
      await page.getByRole('option', { name: value[0], exact: true }).click()
    }
  }
  const [answer] = await Promise.all([
    page.waitForResponse((response) => response.request().method() === 'POST'),
    form.getByRole('button', { name }).click(),
  ])
  assert.ok(answer.ok(), `${name}: ${await answer.text()}`)
  await form.waitFor({ state: 'detached' })
}
const act = async (page, name, values) => {
  await page.getByRole('button', { name, exact: true }).click()
  await submit(page, name, values)
}
const lookAndAct = async (page, name, picture, values) => {
  await page.getByRole('button', { name, exact: true }).click()
  await checkPage(page, picture)
  await submit(page, name, values)
}
const sign = async (name, proof) => act(await as(name, '/exit'), '签署', { 依据编号: proof })

const DAYS = {
  async before() {
    const phone = await as('customer', '/phone')
    await phone.getByRole('button', { name: '大字' }).click()
    await phone.getByRole('link', { name: '投诉', exact: true }).click()
    await see(phone, '银行客服 95533')
    await see(phone, '中国支付清算协会 010-66001918')
    await checkPage(phone, 'phone-grievance-form')
    await submit(phone, '提交投诉', { 投诉内容: '还款被重复扣了一次，请退回' })
    await see(phone, '10月13日以前由银行答复投诉')
    await see(phone, '另有一件事，提交投诉')
    await checkPage(phone, 'phone-grievance-sent')
    await see(await as('officer', `/suits/${SUIT}`), '有未办结的投诉')
    await as('customer', '/phone/compensations')
    await submit(phone, '申请补偿', { 损失金额: '1,200', 损失经过: '系统故障导致多付罚息' })
    await see(phone, '待认定')

    const operator = await as('operator', '/incidents')
    await act(operator, '登记事件', { 事件情况: '两家法院同时失联', 难以定级: ['是'] })
    await act(operator, '暂停新业务', { 暂停原因: '原因尚未查明' })
    await see(operator, '新业务已暂停')
    await operator.getByText('向人民银行报送简要报告').click()
    await see(operator, '事件级别：较大')
    await checkPage(operator, 'incidents')
    for (let left = 3; left > 0; left--) await act(operator, '登记已报送')
    await act(operator, '登记故障排除', { 处置措施: '更换了专线的交换机' })

    const chief = await as('chief', '/exit')
    await act(chief, '制定退出计划', { 服务终止日: '2026-11-30', 退出原因: '试点期满' })
    assert.equal((await phone.request.get(`${BANK}/phone/api/exit/package`)).status(), 404)
    await act(chief, '通知客户', { 通知方式: ['手机银行'] })
    await see(await as('customer', '/phone'), '请看服务终止的通知')
    await checkPage(phone, 'phone-home-exit')
    await phone.getByRole('link', { name: '请看服务终止的通知' }).click()
    await act(phone, '确认收到通知')
    await phone.getByRole('button', { name: '下载我的证据包' }).click()
    await see(phone, '请在手机的下载内容里找')
    await checkPage(phone, 'phone-exit')
    await see(phone, '服务保留至：2026-11-30')
  },

  async after() {
    const chief = await as('chief', '/today')
    await see(chief, '向人民银行报送总结报告')
    await checkPage(chief, 'today-work')
    await chief.getByRole('link', { name: '答复投诉' }).click()
    await lookAndAct(chief, '指定处理人', 'assign', { 被投诉员工: '无', 处理人: 'protection' })
    const handler = await as('protection', '/')
    await handler.getByRole('link', { name: '待办事项' }).click()
    await handler.getByRole('link', { name: '答复投诉' }).click()
    await see(handler, '10月13日')
    await checkPage(handler, 'grievances')
    await handler.getByRole('button', { name: '答复投诉', exact: true }).click()
    await handler.getByRole('radiogroup', { name: '客户有损失' }).getByText('是').click()
    await see(handler, '对应的补偿申请')
    await checkPage(handler, 'answer-with-claim')
    await submit(handler, '答复投诉', {
      处理结论: ['不成立'],
      答复方式: ['消息'],
      答复内容: '两笔扣款分属两期',
      客户有损失: ['否'],
    })
    const phone = await as('customer', '/phone/grievances')
    await see(phone, '两笔扣款分属两期')
    await checkPage(phone, 'phone-grievance')
    await act(phone, '申请核查', { 申请理由: '第二期还没有到期，于雅静乱扣款，梁振宇可以查' })
    await chief.reload()
    await see(chief, '本人须回避')
    await checkPage(chief, 'barred')
    await handler.reload()
    await see(handler, '梁振宇（本工单提到）')
    await lookAndAct(handler, '登记无须回避', 'clear', {
      无须回避的员工: '梁振宇',
      理由: '客户只是请他核查',
    })
    await lookAndAct(handler, '登记被投诉员工', 'accuse')
    await see(handler, '被投诉员工：于雅静')
    await chief.reload()
    await act(chief, '作出核查决定', {
      核查结论: ['维持'],
      核查意见: '已经到期',
      客户有损失: ['否'],
    })
    await see(chief, '2029-10-12')

    await as('protection', '/compensations')
    await lookAndAct(handler, '认定损失', 'find', {
      查实的损失: '1200',
      客户责任: '25',
      认定依据: '已核对流水',
    })
    await act(await as('chief', '/compensations'), '批准认定', { 审批意见: '同意补偿' })
    const treasurer = await as('treasurer', '/')
    await treasurer.getByRole('link', { name: '待办事项' }).click()
    await see(treasurer, '工单期限')
    await checkPage(treasurer, 'today-treasurer')
    await treasurer.getByRole('region', { name: '工单期限' }).getByRole('link').click()
    await lookAndAct(treasurer, '登记支付', 'pay', { 收款账号尾号: '4556', 凭证号: 'FK-1' })
    await see(await as('customer', '/phone/compensations'), '补偿金额：900.00 元')
    await see(phone, '银行认为您有 25% 的责任，扣除 300.00 元')
    await see(phone, '已支付')
    await see(phone, '收款账号尾号：4556')
    await checkPage(phone, 'phone-compensation')

    await act(await as('chief', '/incidents'), '恢复新业务', { 恢复依据: '运行已稳定' })
    for (let left = 2; left > 0; left--) await act(chief, '登记已报送')
    await act(chief, '关闭事件', { 事件原因: '交换机故障' })
    await see(chief, '暂无待处理的应急事件')
    await sign('operator', '停办通知')
  },

  async shut() {
    await sign('operator', '终止公告')
    const phone = await as('customer', '/phone/consents')
    await phone.getByRole('link', { name: /查我的个人征信.*已终止/ }).click()
    await see(phone, '不再接受新的授权')
    assert.equal(await phone.getByRole('button', { name: /授权/ }).count(), 0)
    await checkPage(phone, 'phone-consent-ended')
    await phone.getByRole('button', { name: '我要撤回' }).click()
    await see(phone, '银行的其他系统')
    await checkPage(phone, 'phone-withdraw-ended')
    await phone.getByRole('button', { name: '确认撤回' }).click()
    await see(phone, '查我的个人征信：已撤回')
  },

  async warned() {
    const phone = await as('customer', '/phone')
    await phone.getByRole('link', { name: '请看银行的安全提示' }).click()
    await see(phone, '您的电话号码可能泄露')
    await checkPage(pages.customer, 'phone-warning')
  },

  async finish() {
    await sign('operator', PROOF)
    await sign('chief', '移交清单')
    await sign('operator', PROOF)
    await sign('chief', '退出报告')
    await see(pages.chief, '已退出')
    await see(pages.chief, '删除签名私钥')
    await checkPage(pages.chief, 'exit')
  },
}

try {
  await DAYS[process.argv[2]]()
} finally {
  await browser.close()
}
