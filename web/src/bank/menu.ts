import { hasPermission, session } from '../common/session'
import { hasRobot, hasSource, robotTabCounts } from './robots/attention-counts'

/** All menu entries. An entry is shown only to users who have the permission in `act`. */
const ENTRIES = {
  review: { to: '/review', name: '复核', act: 'suit.review' },
  today: { to: '/today', name: '待办事项', act: 'process.read' },
  notices: { to: '/notices', name: '通知函件', act: 'suit.list' },
  intake: { to: '/intake', name: '数据接入', act: 'evidence.add' },
  suits: { to: '/suits', name: '诉讼案件', act: 'suit.list' },
  reports: { to: '/reports', name: '报表', act: 'report.read' },
  fees: { to: '/fees', name: '诉讼费用', act: 'fee.read' },
  robots: { to: '/robots', name: 'RPA 机器人', act: 'robot.read' },
  scans: { to: '/robots/recognitions', name: '识别待确认', act: 'scan.read' },
  flows: { to: '/robots/flows', name: '流程列表', act: 'robot.read' },
  settings: { to: '/settings', name: '设置', act: 'setting.read' },
  alarms: { to: '/alarms', name: '告警', act: 'alarm.read' },
  grievances: { to: '/grievances', name: '投诉', act: 'process.read' },
  compensations: { to: '/compensations', name: '补偿', act: 'process.read' },
  consents: { to: '/consents', name: '个人信息', act: 'consent.read' },
  agreements: { to: '/agreements', name: '协议文本', act: 'consent.read' },
  exports: { to: '/exports', name: '导出', act: 'export.read' },
  incidents: { to: '/incidents', name: '应急', act: 'process.read' },
  exit: { to: '/exit', name: '业务退出', act: 'process.read' },
  accounts: { to: '/accounts', name: '人员与权限', act: 'account.read' },
  callers: { to: '/callers', name: '接入方', act: 'caller.read' },
  compliance: { to: '/compliance', name: '合规对照', act: 'status' },
  log: { to: '/log', name: '操作日志', act: 'log.read' },
}
export type MenuEntryKey = keyof typeof ENTRIES

/** Groups of pages that share one menu entry. Each page shows the pages of its group as tabs. */
const SECTIONS: { name: string; tabs: MenuEntryKey[] }[] = [
  {
    name: '工单',
    tabs: ['grievances', 'compensations', 'consents', 'agreements', 'exports', 'incidents', 'exit'],
  },
  { name: '数据', tabs: ['intake', 'robots', 'scans', 'flows'] },
  { name: '人员与权限', tabs: ['accounts', 'callers'] },
]

/** Tabs that are folded away for users who have none of these permissions, and so rarely need them. */
const LED_WITH: { [key in MenuEntryKey]?: string[] } = {
  agreements: ['text.write', 'text.publish'],
  incidents: ['incident.lead'],
  exit: ['exit.sign'],
}

const CASES: MenuEntryKey[] = ['suits', 'fees', 'notices']

/** Each role's menu, in groups. The first entry is the start page. */
const MENUS: Record<string, MenuEntryKey[][]> = {
  officer: [['today'], [...CASES, 'reports'], ['intake', 'grievances', 'accounts', 'settings']],
  reviewer: [['review', 'today'], CASES, ['reports', 'exports', 'accounts', 'settings']],
  chief: [
    ['reports', 'today'],
    CASES,
    ['grievances', 'alarms', 'compliance', 'accounts', 'settings'],
  ],
  protection: [['grievances', 'today'], CASES, ['compliance', 'settings']],
  treasurer: [['fees'], ['compensations', 'today']],
  operator: [['alarms', 'today'], ['intake'], ['incidents', 'accounts', 'compliance']],
  security: [['accounts'], ['alarms', 'compliance']],
  auditor: [['log'], ['accounts', 'alarms', 'compliance']],
}

const hasRobotWork = (key: string) => hasRobot.value || !!robotTabCounts.value[key]
/** These pages are listed only if the bank has a use for them. Their addresses always open. */
const IS_USED: { [key in MenuEntryKey]?: () => boolean } = {
  intake: () => hasSource.value || hasRobotWork('robots') || hasRobotWork('scans'),
  robots: () => hasRobotWork('robots'),
  scans: () => hasRobotWork('scans'),
  flows: () => hasRobotWork('robots'),
}
const isMenuEntryAvailable = (key: MenuEntryKey) =>
  hasPermission(ENTRIES[key].act) && (IS_USED[key]?.() ?? true)
const menuSectionForPath = (path: string) =>
  SECTIONS.find(({ tabs }) => tabs.some((key) => ENTRIES[key].to === path))

/** Whoever opens an unlisted page by its address is setting it up, and gets all of its group. */
export const sectionTabsForPath = (path: string) => {
  const tabs = (menuSectionForPath(path)?.tabs ?? []).filter((key) =>
    hasPermission(ENTRIES[key].act),
  )
  const listed = tabs.filter(isMenuEntryAvailable)
  return (listed.some((key) => ENTRIES[key].to === path) ? listed : tabs).map((key) => ({
    ...ENTRIES[key],
    key,
    isRare: LED_WITH[key]?.some((act) => hasPermission(act)) === false,
  }))
}

export const buildMenuForCurrentUser = () =>
  (MENUS[session.value?.role ?? ''] ?? []).flatMap((group, groupIndex) =>
    group.filter(isMenuEntryAvailable).map((key, i) => {
      const { to, name } = ENTRIES[key]
      const relatedPaths = menuSectionForPath(to)?.tabs.map((tab) => ENTRIES[tab].to) ?? []
      return {
        key,
        to,
        name: menuSectionForPath(to)?.name ?? name,
        relatedPaths,
        startsGroup: groupIndex > 0 && i === 0,
      }
    }),
  )
