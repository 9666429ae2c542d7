/** Asks DescribeConfigs about one resource. */
import type { Field } from '../../rules/field.ts'
import { fail, findElement } from './outcomes.ts'
import type { Body } from './requests.ts'
import type { CallOptions, Session } from './session.ts'

export const RESOURCE_TYPES = { topic: 2, broker: 4 }

/** The result, which is not judged. By default, for all configs of a topic. */
export async function describeConfigs(
  session: Session,
  resource: Body,
  options: CallOptions & { readonly fields?: Body } = {},
): Promise<Field> {
  const resources = [{ resourceType: RESOURCE_TYPES.topic, configurationKeys: null, ...resource }]
  const results = (await session.call('DescribeConfigs', { resources, ...options.fields }, options)).get('Results')
  return results.elements[0] ?? fail('Results is empty.', { at: results })
}

export const findConfig = (result: Field, name: string): Field | undefined =>
  findElement(result.get('Configs'), 'Name', name)
