/** The imports that registries treat as built in: their serializers register no reference for them. */
import protobuf from 'protobufjs'
import api from 'protobufjs/google/protobuf/api.json' with { type: 'json' }
import descriptor from 'protobufjs/google/protobuf/descriptor.json' with { type: 'json' }
import sourceContext from 'protobufjs/google/protobuf/source_context.json' with { type: 'json' }
import type from 'protobufjs/google/protobuf/type.json' with { type: 'json' }

export const isBuiltInImport = (path: string): boolean => /^(?:confluent|google\/(?:protobuf|type))\//.test(path)

const each = (type: string, names: string): string[] => names.split(' ').map((name) => `${type} ${name}`)

/** Fields are numbered from 1. */
const message = (name: string, ...fields: (string | string[])[]): string =>
  `message ${name} { ${fields
    .flat()
    .map((field, i) => `${field} = ${i + 1};`)
    .join(' ')} }`

/** Values are numbered from 0. */
const enumeration = (name: string, values: string): string =>
  `enum ${name} { ${values
    .split(' ')
    .map((value, i) => `${value} = ${i};`)
    .join(' ')} }`

const PACKAGES: Readonly<Record<string, readonly string[]>> = {
  confluent: [message('Meta', 'string doc', 'map<string, string> params', 'repeated string tags')],
  'confluent.type': [
    message('Decimal', 'bytes value', 'uint32 precision', 'int32 scale'),
    message('Variant', each('bytes', 'metadata value')),
  ],
  'google.type': [
    enumeration('CalendarPeriod', 'CALENDAR_PERIOD_UNSPECIFIED DAY WEEK FORTNIGHT MONTH QUARTER HALF YEAR'),
    enumeration('DayOfWeek', 'DAY_OF_WEEK_UNSPECIFIED MONDAY TUESDAY WEDNESDAY THURSDAY FRIDAY SATURDAY SUNDAY'),
    enumeration(
      'Month',
      'MONTH_UNSPECIFIED JANUARY FEBRUARY MARCH APRIL MAY JUNE JULY AUGUST SEPTEMBER OCTOBER NOVEMBER DECEMBER',
    ),
    message('Color', each('float', 'red green blue'), 'google.protobuf.FloatValue alpha'),
    message('Date', each('int32', 'year month day')),
    message(
      'DateTime',
      each('int32', 'year month day hours minutes seconds nanos'),
      'google.protobuf.Duration utc_offset',
      'TimeZone time_zone',
    ),
    message('Decimal', 'string value'),
    message('Expr', each('string', 'expression title description location')),
    message('Fraction', each('int64', 'numerator denominator')),
    message('Interval', each('google.protobuf.Timestamp', 'start_time end_time')),
    message('LatLng', each('double', 'latitude longitude')),
    message('LocalizedText', each('string', 'text language_code')),
    message('Money', 'string currency_code', 'int64 units', 'int32 nanos'),
    message(
      'PhoneNumber',
      `${message('ShortCode', each('string', 'region_code number'))} string e164_number`,
      'ShortCode short_code',
      'string extension',
    ),
    message(
      'PostalAddress',
      'int32 revision',
      each('string', 'region_code language_code postal_code sorting_code administrative_area locality sublocality'),
      each('repeated string', 'address_lines recipients'),
      'string organization',
    ),
    message('Quaternion', each('double', 'x y z w')),
    message('TimeOfDay', each('int32', 'hours minutes seconds nanos')),
    message('TimeZone', each('string', 'id version')),
  ],
}

const COMMON = ['any', 'duration', 'empty', 'field_mask', 'struct', 'timestamp', 'wrappers']

export function parseBuiltIns(): protobuf.Namespace[] {
  const common = COMMON.map((name) => protobuf.common.get(`google/protobuf/${name}.proto`)!)
  const bundled = [api, descriptor, sourceContext, type] as protobuf.INamespace[]
  return [
    ...[...bundled, ...common].map(({ nested }) => new protobuf.Root().addJSON(nested!)),
    ...Object.entries(PACKAGES).map(
      ([name, types]) =>
        protobuf.parse(`syntax = "proto3"; package ${name}; ${types.join(' ')}`, { keepCase: true }).root,
    ),
  ]
}
