import type { ApiSchemas } from './labels'

/** Advice for a stopped task, keyed by the error code of its last step. */
const ADVICE: Record<string, string> = {
  GZ_MISSING:
    '页面上未找到目标按钮、标签或表格。请先查看截图：如系统更改了名称，请运维人员将新名称补入词典后重新开始。急需的内容可在案件的“当事人和担保”中手工填写。',
  GZ_DENIED: '系统拒绝登录，或已将机器人强制退出。请核对机器人在该系统的账号和密码后重新开始。',
  GZ_BUSY: '机器人的询问无人应答。请在有人值守时重新开始，机器人将再次询问。',
  GZ_MALFORMED: '网站报错，或流程中的该步骤不适用。请查看截图和对应的流程行，处理后重新开始。',
  GZ_IO: '浏览器多次中断。请管理员检查机器人所在主机后重新开始。',
}

export const adviceForStoppedTask = (run: ApiSchemas['RobotRun']): string => {
  return (
    ADVICE[run.steps.at(-1)?.end ?? ''] ??
    '核对后可重新开始，从最近的安全点继续；无需办理的请点击“取消任务”。'
  )
}
