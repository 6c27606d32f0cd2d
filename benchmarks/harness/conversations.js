'use strict'

// Guests who talk without a pause, and a provider that sends their audio straight back. Both are one process, so a frame's
// way there and back is measured with one clock. The provider knows just enough of OpenAI Realtime.
//
//   node conversations.js PROVIDER_PORT COUNT SPREAD_SECONDS [BRIDGE_URL]
//
// The conversations begin evenly over SPREAD_SECONDS.
// `{guest}` in the URL becomes a guest's number. Without a URL the guests talk to the provider directly.
// It prints "talking" when all do. Once its input is closed it prints the round trips since then, in milliseconds, as JSON.

const { WebSocket, WebSocketServer } = requireWs()

const RATE = 24000
const FRAME_MILLIS = 40
const FRAME = require('node:crypto').randomBytes(RATE * 2 * FRAME_MILLIS / 1000)
const WARM_UP_MILLIS = 2000
// A frame that is not back after this time is lost.
const PATIENCE_MILLIS = 5000

function requireWs () {
  try { return require('ws') } catch { return require('/usr/share/nodejs/ws') }
}

/** @param {string} reason @returns {never} */
function fail (reason) {
  console.error(reason)
  process.exit(1)
}

/** @param {WebSocket} socket */
function provide (socket) {
  /** @param {object} event */
  const send = (event) => socket.send(JSON.stringify({ event_id: 'event', ...event }))
  let isAnswering = false
  send({ type: 'session.created', session: { type: 'realtime' } })
  socket.on('message', (text) => {
    const event = JSON.parse(text)
    if (event.type === 'session.update') send({ type: 'session.updated', session: event.session })
    if (event.type !== 'input_audio_buffer.append') return
    if (!isAnswering) send({ type: 'response.created', response: { id: 'response', status: 'in_progress' } })
    isAnswering = true
    send({
      type: 'response.output_audio.delta', response_id: 'response', item_id: 'item', output_index: 0, content_index: 0,
      delta: event.audio
    })
  })
}

class Guest {
  /** When the frames were sent that are not back yet. @type {number[]} */
  sentAt = []
  /** The bridge may cut the audio into other frames. */
  #bytesBack = 0
  #socket
  #isDirect
  #roundTrips

  /** @param {string} url @param {boolean} isDirect @param {number[]} roundTrips */
  constructor (url, isDirect, roundTrips) {
    this.#socket = new WebSocket(url, { perMessageDeflate: false })
    this.#isDirect = isDirect
    this.#roundTrips = roundTrips
    this.#socket.on('error', (error) => fail(`${url}: ${error.message}`))
    this.#socket.on('close', (code) => fail(`a conversation was closed with ${code}`))
    /** @type {Promise<void>} */
    this.ready = new Promise((resolve) => this.#socket.on('message', (data, isBinary) => {
      if (isBinary) return this.#hear(data.length)
      const message = JSON.parse(data)
      if (message.type === 'response.output_audio.delta') this.#hear(Buffer.from(message.delta, 'base64').length)
      else if (message.type === 'ready' || message.type === 'session.created') resolve()
      else if (['ended', 'refused', 'reconnecting'].includes(message.type)) fail(`a guest was told ${data}`)
    }))
  }

  speak () {
    this.sentAt.push(performance.now())
    this.#socket.send(
      this.#isDirect ? JSON.stringify({ type: 'input_audio_buffer.append', audio: FRAME.toString('base64') }) : FRAME)
  }

  /** @param {number} bytes */
  #hear (bytes) {
    for (this.#bytesBack += bytes; this.#bytesBack >= FRAME.length; this.#bytesBack -= FRAME.length) {
      this.#roundTrips.push(performance.now() - this.sentAt.shift())
    }
  }
}

/** @param {number} millis */
const sleep = (millis) => new Promise((resolve) => setTimeout(resolve, millis))

/** Spreads the guests' frames evenly over time. Late ones are sent late, not left out. @param {Guest[]} guests */
function talk (guests) {
  const began = performance.now()
  let sent = 0
  return setInterval(() => {
    const due = (performance.now() - began) / FRAME_MILLIS * guests.length
    while (sent < due) guests[sent++ % guests.length].speak()
  }, 1)
}

async function main () {
  const [port, count, spread, bridge] = process.argv.slice(2)
  const provider = new WebSocketServer({ host: '127.0.0.1', port: Number(port) }).on('connection', provide)
  await new Promise((resolve) => provider.on('listening', resolve))
  const [guests, roundTrips] = [[], []]
  const began = performance.now()
  for (let number = 0; number < Number(count); number++) {
    await sleep(Math.max(0, began + Number(spread) * 1000 * number / Number(count) - performance.now()))
    guests.push(new Guest(bridge?.replaceAll('{guest}', number) ?? `ws://127.0.0.1:${port}`, !bridge, roundTrips))
    await guests[number].ready
  }
  const talking = talk(guests)
  await sleep(WARM_UP_MILLIS)
  roundTrips.length = 0
  console.log('talking')
  await new Promise((resolve) => process.stdin.on('end', resolve).resume())
  clearInterval(talking)
  const stopped = performance.now()
  while (guests.some(({ sentAt }) => sentAt.length > 0)) {
    if (performance.now() - stopped > PATIENCE_MILLIS) fail('some audio has not come back')
    await sleep(10)
  }
  process.stdout.write(JSON.stringify(roundTrips), () => process.exit(0))
}

main()
