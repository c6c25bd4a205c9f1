//! The state, as the host shows it.

use crate::wire::Reader;
use core::convert::Infallible;
use revm::{
    primitives::{Address, HashMap, B256, U256},
    state::{AccountInfo, Bytecode},
    Database,
};

mod imported {
    #[link(wasm_import_module = "state")]
    extern "C" {
        /// Writes nonce (8 bytes), balance (32) and code hash (32); answers 0 if there is no account.
        pub fn account(address: *const u8, into: *mut u8) -> u32;
        pub fn code_length(hash: *const u8) -> usize;
        pub fn code(hash: *const u8, into: *mut u8);
        /// Writes the slot's 32 bytes.
        pub fn storage(address: *const u8, slot: *const u8, into: *mut u8);
    }
}

/// Reads the host's state. Caches analysed code, which never changes for a hash.
#[derive(Default, Debug)]
pub struct HostState {
    codes: HashMap<B256, Bytecode>,
}

impl Database for HostState {
    type Error = Infallible;

    fn basic(&mut self, address: Address) -> Result<Option<AccountInfo>, Infallible> {
        let mut account = [0u8; 72];
        if unsafe { imported::account(address.as_ptr(), account.as_mut_ptr()) } == 0 {
            return Ok(None);
        }
        let mut fields = Reader::new(&account);
        Ok(Some(AccountInfo {
            nonce: fields.long(),
            balance: fields.word(),
            code_hash: B256::from(fields.array::<32>()),
            code: None,
            account_id: None,
        }))
    }

    fn code_by_hash(&mut self, hash: B256) -> Result<Bytecode, Infallible> {
        let code = self.codes.entry(hash).or_insert_with(|| {
            let mut bytes = vec![0u8; unsafe { imported::code_length(hash.as_ptr()) }];
            unsafe { imported::code(hash.as_ptr(), bytes.as_mut_ptr()) };
            Bytecode::new_raw(bytes.into())
        });
        Ok(code.clone())
    }

    fn storage(&mut self, address: Address, slot: U256) -> Result<U256, Infallible> {
        let mut value = [0u8; 32];
        let slot = slot.to_be_bytes::<32>();
        unsafe { imported::storage(address.as_ptr(), slot.as_ptr(), value.as_mut_ptr()) };
        Ok(U256::from_be_bytes(value))
    }

    /// BLOCKHASH answers zero: the ledger's blocks have hashes of another kind.
    fn block_hash(&mut self, _number: u64) -> Result<B256, Infallible> {
        Ok(B256::ZERO)
    }
}
