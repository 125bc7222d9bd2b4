import { expect, test } from 'vitest'
import { describeRefusals } from '../../src/common/refusals'

test('suits that are refused for one reason share a line, without its code', () => {
  const why = '新业务已暂停 (new_business_stopped)：请在恢复后办理'
  const stopped = ['S1', 'S2', 'S3', 'S4'].map((reference) => ({ reference, why }))
  expect(describeRefusals([...stopped, { reference: 'S5', why: '须先复核' }], '未提交')).toEqual([
    'S1、S2、S3 等 4 件未提交：新业务已暂停：请在恢复后办理',
    'S5 未提交：须先复核',
  ])
})
