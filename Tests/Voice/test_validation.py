"""The stand-ins prove something only if they refuse what the providers' types do not have."""

import json

import pytest

import voice_gemini
import voice_openai


def gemini_tool(**fields: object) -> dict:
    return {"setup": {"tools": [{"functionDeclarations": [{"name": "f", **fields}]}]}}


def openai_input(**fields: object) -> dict:
    return {"type": "session.update", "session": {"type": "realtime", "audio": {"input": fields}}}


@pytest.mark.filterwarnings("ignore:.*is not a valid")
@pytest.mark.parametrize(
    ("provider", "right", "wrong"),
    [
        (voice_gemini, gemini_tool(behavior="BLOCKING"), gemini_tool(behaviour="BLOCKING")),
        (voice_gemini, gemini_tool(behavior="BLOCKING"), gemini_tool(behavior="WAITING")),
        (voice_gemini, gemini_tool(parameters={"type": "object"}), gemini_tool(parameters={"const": 1})),
        (voice_gemini, {"realtimeInput": {"activityStart": {}}}, {"realtimeInput": {"activityStart": True}}),
        (voice_gemini, {"setup": {"realtimeInputConfig": {}}}, {"setup": {"realtimeInputConfig": {"disabled": True}}}),
        (voice_openai, openai_input(transcription={"keywords": []}), openai_input(transcription={"words": []})),
        (voice_openai, openai_input(turn_detection=None), openai_input(turn_detection={"type": "none"})),
        (voice_openai, {"type": "response.cancel"}, {"type": "response.stop"}),
    ],
)
def test_unknown_fields_and_words_are_refused(provider, right, wrong):
    provider.validate(json.dumps(right), is_from_client=True)
    with pytest.raises(ValueError):  # noqa: PT011
        provider.validate(json.dumps(wrong), is_from_client=True)
