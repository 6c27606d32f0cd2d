import { allowMicrophone } from "../shared/microphone/audio-session.js";

/** Why this page cannot have a microphone; undefined if it can. */
export function obstacle() {
  if (!isSecureContext) return "insecure";
  return navigator.mediaDevices && globalThis.AudioWorkletNode ? undefined : "unsupported";
}

/**
 * Opens the microphone, with the agent's own voice taken out.
 *
 * @param {AudioContext} context Its worklet must have capture.js.
 * @param {AbortSignal} signal Releases it, also if the guest allows it only later.
 * @param {(samples: Float32Array) => void} hear Gets them at the context's rate.
 * @returns {Promise<MediaStreamTrack>}
 */
export async function openMicrophone(context, signal, hear) {
  signal.throwIfAborted();
  signal.addEventListener("abort", allowMicrophone());
  const stream = await navigator.mediaDevices.getUserMedia({
    audio: { channelCount: 1, echoCancellation: true, noiseSuppression: true, autoGainControl: true },
  });
  const [track] = stream.getAudioTracks();
  if (signal.aborted) track.stop();
  signal.throwIfAborted();
  signal.addEventListener("abort", () => track.stop());
  const source = context.createMediaStreamSource(stream);
  const capture = new AudioWorkletNode(context, "capture", { channelCount: 1, channelCountMode: "explicit" });
  capture.port.onmessage = ({ data }) => signal.aborted || hear(data);
  // Safari runs only what leads to the loudspeaker. The node's output is silent.
  source.connect(capture).connect(context.destination);
  // This also keeps the source from being collected as garbage.
  signal.addEventListener("abort", () => source.disconnect());
  return track;
}
