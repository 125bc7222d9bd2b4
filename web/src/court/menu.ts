import { hasPermission } from '../common/session'

/** The menu for roles that cannot open cases, such as administrators and supervisors. */
export const administrativeMenuEntries = () =>
  [
    { to: '/late', name: '期限和移送', act: 'desk.watch' },
    { to: '/log', name: '操作日志', act: 'log.read' },
    { to: '/accounts', name: '人员与权限', act: 'account.read' },
    { to: '/me', name: '我的账号', act: 'account.self' },
  ].filter(({ act }) => hasPermission(act))
