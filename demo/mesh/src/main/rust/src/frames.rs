//! Call frames, recorded as each of them starts and ends.

use crate::{wire::Writer, Machine};
use core::convert::Infallible;
use revm::{
    context::{
        result::{EVMError, HaltReason},
        ContextTr,
    },
    handler::{evm::ContextDbError, EvmTr, FrameInitOrResult, FrameResult, Handler, ItemOrResult},
    inspector::{handler::frame_end, InspectorEvmTr, InspectorHandler},
    interpreter::{
        interpreter::EthInterpreter, interpreter_action::FrameInit, CallInputs, CallOutcome, CreateInputs,
        CreateOutcome, InstructionResult, InterpreterResult,
    },
    primitives::{Address, U256},
    Inspector,
};

// What a record tells of.
const START: u8 = 1;
const END: u8 = 2;

/// Runs a transaction with an inspector that is asked at frames alone. revm's own loop also asks it
/// at each instruction, which costs as much as the instructions.
pub struct FrameTracing;

impl Handler for FrameTracing {
    type Evm = Machine;
    type Error = EVMError<Infallible>;
    type HaltReason = HaltReason;
}

impl InspectorHandler for FrameTracing {
    type IT = EthInterpreter;

    fn inspect_run_exec_loop(&mut self, evm: &mut Machine, first: FrameInit) -> Result<FrameResult, Self::Error> {
        if let ItemOrResult::Result(result) = evm.inspect_frame_init(first)? {
            return Ok(result);
        }
        loop {
            let result = match run_frame(evm)? {
                ItemOrResult::Item(call) => match evm.inspect_frame_init(call)? {
                    ItemOrResult::Item(_) => continue,
                    ItemOrResult::Result(result) => result,
                },
                ItemOrResult::Result(mut result) => {
                    let (context, recorder, frame) = evm.ctx_inspector_frame();
                    frame_end(context, recorder, &frame.input, &mut result);
                    result
                }
            };
            if let Some(result) = evm.frame_return_result(result)? {
                return Ok(result);
            }
        }
    }
}

/// Not inlined: HotSpot does not compile a method of more than 8,000 bytes of bytecode.
#[inline(never)]
fn run_frame(
    evm: &mut Machine,
) -> Result<FrameInitOrResult<<Machine as EvmTr>::Frame>, ContextDbError<<Machine as EvmTr>::Context>> {
    evm.frame_run()
}

/// Why a frame failed, in geth's words; empty if it returned.
pub fn error(result: InstructionResult) -> &'static str {
    use InstructionResult::*;
    match result {
        Stop | Return | SelfDestruct | Suspend => "",
        Revert => "execution reverted",
        OutOfGas | MemoryOOG | MemoryLimitOOG | PrecompileOOG | InvalidOperandOOG | ReentrancySentryOOG => "out of gas",
        CallTooDeep => "max call depth exceeded",
        OutOfFunds | OverflowPayment => "insufficient balance for transfer",
        OpcodeNotFound | InvalidFEOpcode | NotActivated | InvalidImmediateEncoding => "invalid opcode",
        CallNotAllowedInsideStatic | StateChangeDuringStaticCall => "write protection",
        InvalidJump => "invalid jump destination",
        StackUnderflow => "stack underflow",
        StackOverflow => "stack limit reached",
        OutOfOffset => "return data out of bounds",
        CreateCollision => "contract address collision",
        NonceOverflow => "nonce uint64 overflow",
        CreateContractSizeLimit => "max code size exceeded",
        CreateInitCodeSizeLimit => "max initcode size exceeded",
        CreateContractStartingWithEF | CreateInitCodeStartingEF00 => "invalid code: must not begin with 0xef",
        PrecompileError => "precompiled contract failed",
        InvalidEOFInitCode | InvalidExtDelegateCallTarget | FatalExternalError => "execution failed",
    }
}

#[derive(Default)]
pub struct FrameRecorder {
    records: Vec<u8>,
    enabled: bool,
}

impl FrameRecorder {
    /// Forgets the last transaction's frames.
    pub fn start(&mut self, enabled: bool) {
        self.records.clear();
        self.enabled = enabled;
    }

    pub fn bytes(&self) -> &[u8] {
        &self.records
    }

    fn frame_started(&mut self, creates: bool, value: U256, gas_limit: u64, input: &[u8]) {
        if !self.enabled {
            return;
        }
        let mut out = Writer(&mut self.records);
        out.byte(START);
        out.byte(creates as u8);
        out.raw(&value.to_be_bytes::<32>());
        out.long(gas_limit);
        out.bytes(input);
    }

    fn frame_ended(&mut self, to: Address, result: &InterpreterResult) {
        if !self.enabled {
            return;
        }
        let mut out = Writer(&mut self.records);
        out.byte(END);
        out.bytes(error(result.result).as_bytes());
        out.raw(to.as_slice());
        out.long(result.gas.total_gas_spent());
        out.bytes(&result.output);
    }
}

impl<CTX: ContextTr> Inspector<CTX> for FrameRecorder {
    fn call(&mut self, context: &mut CTX, call: &mut CallInputs) -> Option<CallOutcome> {
        let input = call.input.bytes(context);
        self.frame_started(false, call.call_value(), call.gas_limit, &input);
        None
    }

    fn call_end(&mut self, _context: &mut CTX, call: &CallInputs, outcome: &mut CallOutcome) {
        self.frame_ended(call.bytecode_address, &outcome.result);
    }

    fn create(&mut self, _context: &mut CTX, create: &mut CreateInputs) -> Option<CreateOutcome> {
        self.frame_started(true, create.value(), create.gas_limit(), create.init_code());
        None
    }

    fn create_end(&mut self, _context: &mut CTX, _create: &CreateInputs, outcome: &mut CreateOutcome) {
        self.frame_ended(outcome.address.unwrap_or_default(), &outcome.result);
    }
}
