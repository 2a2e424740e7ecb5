"""Run an ONNX model in this process, on the calling thread."""

import os
import threading
from pathlib import Path
from typing import TYPE_CHECKING, Any

import numpy as np
from numpy.typing import NDArray

if TYPE_CHECKING:
    from onnxruntime import InferenceSession

Floats = NDArray[np.float32]


class OnnxModel:
    """A model with one input and one output, loaded on first use.

    Threads can share it. It starts no threads of its own, so it also works in a process forked after it was loaded.
    """

    def __init__(self, path: Path) -> None:
        self.path = path
        self._session: InferenceSession | None = None
        self._loading = threading.Lock()

    def run(self, values: NDArray[Any]) -> Floats:
        output: Floats = self._load().run(None, {"input": values})[0]
        return output

    def metadata(self, key: str) -> str:
        value: str = self._load().get_modelmeta().custom_metadata_map[key]
        return value

    def _load(self) -> "InferenceSession":
        with self._loading:
            if self._session is None:
                self._session = _create_session(self.path)
            return self._session


def _create_session(path: Path) -> "InferenceSession":
    # ONNX Runtime reports usage to Microsoft by default. Only this variable, set before the import, stops all of it.
    os.environ["ORT_DISABLE_TELEMETRY"] = "1"
    import onnxruntime  # noqa: PLC0415 slow to import, and most processes never need it

    onnxruntime.disable_telemetry_events()
    options = onnxruntime.SessionOptions()
    options.intra_op_num_threads = options.inter_op_num_threads = 1
    options.add_session_config_entry("session.intra_op.allow_spinning", "0")
    options.add_session_config_entry("session.inter_op.allow_spinning", "0")
    # Expand `DequantizeLinear` weights once, on loading. Otherwise the runtime may round their inputs to 8 bits.
    options.add_session_config_entry("session.disable_quant_qdq", "1")
    # An arena would keep the memory of the busiest moment, and a pattern would be kept for each length of input.
    options.enable_cpu_mem_arena = options.enable_mem_pattern = False
    return onnxruntime.InferenceSession(path, options, providers=["CPUExecutionProvider"])
