import type { Component } from 'vue'
import Home from './Home.vue'

const HELP = {
  suit: 'defendant.html#查看案件',
  answer: 'defendant.html#书面答复法院',
  dispute: 'defendant.html#对银行的证据提意见',
  others: 'defendant.html#查看其他被告交的材料',
  exhibit: 'defendant.html#交自己的证据',
  other: 'defendant.html#调解和其他事项',
  settlement: 'defendant.html#答复银行的调解方案',
  appeal: 'defendant.html#上诉',
  receipt: 'defendant.html#查看回执',
  agent: 'defendant.html#请人代理',
  address: 'defendant.html#确认收文件的地址',
  paper: 'defendant.html#用纸办',
}
const defineRoute = (
  path: string,
  component: Component,
  title: string,
  helpUrl: string,
  backPath = '/',
) => ({
  path,
  component,
  meta: { title, help: helpUrl, up: backPath },
})

export const routes = [
  defineRoute('/', Home, '我的案件', HELP.suit, ''),
  defineRoute('/claim', () => import('./ClaimDetails.vue'), '起诉内容', HELP.suit),
  defineRoute(
    '/jurisdiction',
    () => import('./JurisdictionObjectionForm.vue'),
    '答复法院',
    HELP.answer,
  ),
  defineRoute('/answer/:number?', () => import('./DefenceForm.vue'), '答复法院', HELP.answer),
  defineRoute('/evidence', () => import('./BankEvidenceList.vue'), '银行的证据', HELP.dispute),
  defineRoute(
    '/evidence/:number',
    () => import('./EvidenceObjectionForm.vue'),
    '银行的证据',
    HELP.dispute,
    '/evidence',
  ),
  defineRoute('/others', () => import('./CoDefendantDocuments.vue'), '其他被告交的', HELP.others),
  defineRoute('/mine', () => import('./SubmitEvidenceForm.vue'), '交我的证据', HELP.exhibit),
  defineRoute('/offer', () => import('./RepaymentOfferForm.vue'), '提出还款方案', HELP.other),
  defineRoute(
    '/settlement',
    () => import('./SettlementReplyForm.vue'),
    '调解方案',
    HELP.settlement,
  ),
  defineRoute('/appeal', () => import('./AppealForm.vue'), '上诉', HELP.appeal),
  defineRoute('/request', () => import('./ProceduralRequestForm.vue'), '向法院申请', HELP.other),
  defineRoute('/address', () => import('./ServiceAddressForm.vue'), '送达地址', HELP.address),
  defineRoute('/online', () => import('./OnlineOrInPersonPage.vue'), '办理方式', HELP.other),
  defineRoute('/sent', () => import('./SubmittedDocumentsPage.vue'), '法院收到的', HELP.receipt),
  defineRoute(
    '/sent/:number',
    () => import('./SubmissionReceipt.vue'),
    '收件回执',
    HELP.receipt,
    '/sent',
  ),
  defineRoute('/agents', () => import('./LitigationAgents.vue'), '请人代理', HELP.agent),
  defineRoute('/copy', () => import('./CaseFileDownload.vue'), '给律师一份', HELP.agent),
  defineRoute('/paper', () => import('./PaperFilingGuide.vue'), '用纸办', HELP.paper),
  { path: '/:rest(.*)', redirect: '/' },
]
