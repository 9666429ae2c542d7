import { cleanup, fireEvent, render, screen } from '@testing-library/react'
import { expect, it, onTestFinished } from 'vitest'
import { watchDownloads } from '../../testing/watch-downloads.ts'
import { messageStore } from '../../ui/messages.ts'
import { DiagramPicture } from './diagram-picture.tsx'

it.each([
  ['sequence-group-orders.v2_eu', 'sequence-group-orders.v2_eu'],
  ['sequence-group-../a b/<c>:"*\u202e', 'sequence-group-..-a-b-c'],
  ['sequence-group-größe-注文', 'sequence-group-größe-注文'],
  ['𠮷'.repeat(500), '𠮷'.repeat(60)],
])('saves the picture named %#', (name, file) => {
  onTestFinished(() => {
    cleanup()
    messageStore.setState(messageStore.getInitialState(), true)
  })
  render(<DiagramPicture name={name} diagram={{ lanes: [], rows: [] }} />)
  const saved = watchDownloads()
  fireEvent.click(screen.getByRole('button', { name: 'Save SVG' }))
  expect(saved).toEqual([`${file}.svg`])
})
