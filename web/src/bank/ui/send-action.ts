import { postForm, postJson } from '../../common/client'
import type { Action, Files, Values } from './types'

/** Posts an action to `url`, as JSON or as a multipart form if it has files. Throws an ApiError. */
export const sendAction = async <Answer = { says?: string }>(
  url: string,
  act: Action,
  values: Values = {},
  files: Files = {},
): Promise<Answer> => {
  const event = { ...values, ...act.with, act: act.event ?? act.key }
  if (!Object.values(files).some((list) => list.length))
    return (await postJson(url, event)) as Answer
  const form = new FormData()
  form.append('event', JSON.stringify(event))
  for (const [key, list] of Object.entries(files))
    list.forEach((file, i) => form.append(`${key}/${i + 1}`, file, 'file'))
  return (await postForm(url.replace('/api/', '/api/with-files/'), form)) as Answer
}
