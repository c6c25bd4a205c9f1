//! Ethereum's virtual machine as a WebAssembly module. The host keeps the state: the module asks it
//! for accounts, code and storage, and answers each transaction with its result, the state that it
//! changed and its call frames. Between transactions it keeps nothing but analysed code.
//!
//! The host calls `start` once; then, for each transaction, `request` for a place to write the
//! request to, `execute`, and `response` for where the response is. All numbers are big-endian.

mod frames;
mod state;
mod wire;

use frames::{error, FrameRecorder, FrameTracing};
use revm::{
    context::{
        result::{ExecutionResult, Output},
        BlockEnv, CfgEnv, Context, ContextSetters, Evm, FrameStack, Journal, TxEnv,
    },
    handler::{instructions::EthInstructions, EthFrame, EthPrecompiles},
    inspector::InspectorHandler,
    interpreter::{interpreter::EthInterpreter, InstructionResult},
    primitives::{hardfork::SpecId, Address, TxKind, B256, U256},
    state::{Account, EvmState},
    ExecuteEvm,
};
use state::HostState;
use std::cell::RefCell;
use wire::{Reader, Writer};

type MeshContext = Context<BlockEnv, TxEnv, CfgEnv, HostState, Journal<HostState>, ()>;
type Machine = Evm<
    MeshContext,
    FrameRecorder,
    EthInstructions<EthInterpreter, MeshContext>,
    EthPrecompiles,
    EthFrame<EthInterpreter>,
>;

// Flags of a request.
const CREATES_CONTRACT: u8 = 1;
/// Nobody pays, no nonce counts, and the changes are not reported.
const READ_ONLY: u8 = 2;
const RECORDS_FRAMES: u8 = 4;

// Whether a transaction was executed, with whatever success, or is not valid.
const EXECUTED: u8 = 0;
const INVALID: u8 = 1;

thread_local! {
    static MACHINE: RefCell<Option<Machine>> = const { RefCell::new(None) };
    static REQUEST: RefCell<Vec<u8>> = const { RefCell::new(Vec::new()) };
    static RESPONSE: RefCell<Vec<u8>> = const { RefCell::new(Vec::new()) };
}

/// Creates the machine for one chain.
#[no_mangle]
pub extern "C" fn start(chain_id: u64) {
    let spec = SpecId::SHANGHAI;
    let mut ctx: MeshContext = Context::new(HostState::default(), spec);
    ctx.cfg.chain_id = chain_id;
    MACHINE.with_borrow_mut(|machine| {
        *machine = Some(Evm {
            ctx,
            inspector: FrameRecorder::default(),
            instruction: EthInstructions::new_mainnet_with_spec(spec),
            precompiles: EthPrecompiles::new(spec),
            frame_stack: FrameStack::new_prealloc(8),
        })
    });
}

/// Answers where the host writes a request of this length.
#[no_mangle]
pub extern "C" fn request(length: usize) -> *mut u8 {
    REQUEST.with_borrow_mut(|bytes| {
        bytes.resize(length, 0);
        bytes.as_mut_ptr()
    })
}

/// Executes the request and answers the length of the response.
#[no_mangle]
pub extern "C" fn execute() -> usize {
    REQUEST.with_borrow(|request| {
        RESPONSE.with_borrow_mut(|response| {
            response.clear();
            MACHINE.with_borrow_mut(|machine| {
                let machine = machine.as_mut().expect("start is called first");
                run(machine, &mut Reader::new(request), &mut Writer(response))
            });
            response.len()
        })
    })
}

/// Answers where the response is.
#[no_mangle]
pub extern "C" fn response() -> *const u8 {
    RESPONSE.with_borrow(|bytes| bytes.as_ptr())
}

fn run(machine: &mut Machine, request: &mut Reader, response: &mut Writer) {
    let flags = request.byte();
    let read_only = flags & READ_ONLY != 0;
    let gas_price = request.long();
    machine.ctx.block = BlockEnv {
        number: U256::from(request.long()),
        timestamp: U256::from(request.long()),
        gas_limit: request.long(),
        basefee: gas_price,
        prevrandao: Some(B256::from(request.array::<32>())),
        beneficiary: Address::ZERO,
        ..BlockEnv::default()
    };
    machine.ctx.cfg.disable_nonce_check = read_only;
    machine.ctx.cfg.disable_base_fee = read_only;
    let caller = request.address();
    let to = request.address();
    let transaction = TxEnv {
        caller,
        kind: if flags & CREATES_CONTRACT != 0 { TxKind::Create } else { TxKind::Call(to) },
        value: request.word(),
        nonce: request.long(),
        gas_limit: request.long(),
        gas_price: if read_only { 0 } else { gas_price as u128 },
        chain_id: Some(machine.ctx.cfg.chain_id),
        data: request.rest().to_vec().into(),
        ..TxEnv::default()
    };
    machine.inspector.start(flags & RECORDS_FRAMES != 0);
    machine.ctx.set_tx(transaction);
    let result = FrameTracing.inspect_run(machine);
    let state = machine.finalize();
    match result {
        Ok(result) => {
            write_result(result, response);
            let mut changes = Vec::new();
            if !read_only {
                write_changes(&state, &mut Writer(&mut changes));
            }
            response.bytes(&changes);
            response.raw(machine.inspector.bytes());
        }
        Err(reason) => {
            response.byte(INVALID);
            response.long(0);
            response.bytes(reason.to_string().as_bytes());
            response.int(0); // output
            response.int(0); // events
            response.int(0); // changes
        }
    }
}

/// Writes gas, error, output and events.
#[inline(never)]
fn write_result(result: ExecutionResult, response: &mut Writer) {
    response.byte(EXECUTED);
    response.long(result.gas().tx_gas_used());
    match result {
        ExecutionResult::Success { output, logs, .. } => {
            response.int(0);
            match output {
                Output::Call(bytes) | Output::Create(bytes, _) => response.bytes(&bytes),
            }
            response.int(logs.len());
            for log in logs {
                response.raw(log.address.as_slice());
                response.int(log.topics().len());
                log.topics().iter().for_each(|topic| response.raw(topic.as_slice()));
                response.bytes(&log.data.data);
            }
        }
        ExecutionResult::Revert { output, .. } => {
            response.bytes(error(InstructionResult::Revert).as_bytes());
            response.bytes(&output);
            response.int(0);
        }
        ExecutionResult::Halt { reason, .. } => {
            response.bytes(error(reason.into()).as_bytes());
            response.int(0);
            response.int(0);
        }
    }
}

/// Writes each account that the transaction touched, with the storage slots that it changed.
#[inline(never)]
fn write_changes(state: &EvmState, out: &mut Writer) {
    let touched: Vec<(&Address, &Account)> =
        state.iter().filter(|(_, account)| account.is_touched()).collect();
    out.int(touched.len());
    for (address, account) in touched {
        out.raw(address.as_slice());
        // A self-destructed account is deleted, and so is a touched one that is empty (EIP-161).
        let deleted = account.is_selfdestructed() || account.is_empty();
        out.byte(if deleted { 0 } else { 1 });
        if deleted {
            continue;
        }
        out.long(account.info.nonce);
        out.raw(&account.info.balance.to_be_bytes::<32>());
        out.raw(account.info.code_hash.as_slice());
        match &account.info.code {
            Some(code) if account.is_created() => out.bytes(&code.original_bytes()),
            _ => out.int(0),
        }
        let slots: Vec<_> = account.changed_storage_slots().collect();
        out.int(slots.len());
        for (slot, value) in slots {
            out.raw(&slot.to_be_bytes::<32>());
            out.raw(&value.present_value.to_be_bytes::<32>());
        }
    }
}
