/** The legend of the seven regions, and of the two shades for lengths and content. */
import { REGION_NAMES, REGIONS } from '../../codec/index.ts'
import './legend.css'

export function Legend() {
  return (
    <ul className="legend" aria-label="Legend">
      {REGIONS.map((region) => (
        <li key={region} data-region={region}>
          <span>{REGION_NAMES[region]}</span>
        </li>
      ))}
      <li className="legend-shades" data-region="request">
        <code className="shade-length">07</code> length <code>6f</code> content
      </li>
    </ul>
  )
}
