//! Measures the miner's native hash rate, beside plain `sha2`: `cargo bench --bench mining`.
//!
//! The miner saves one of the header's two compressions, and the rest of its lead comes from the
//! processor's vectors. With SHA instructions, both may use those. `mining_web` measures a browser.

#[cfg(not(target_arch = "wasm32"))]
mod work;

#[cfg(not(target_arch = "wasm32"))]
mod native {
    use super::work;
    use criterion::{Criterion, Throughput, criterion_group};

    fn mining(criterion: &mut Criterion) {
        let miner = work::miner();
        let mut group = criterion.benchmark_group("mining");
        group.throughput(Throughput::Elements(work::ATTEMPTS));
        group.bench_function("sha2", |bencher| bencher.iter(|| work::digest(&miner)));
        group.bench_function("miner", |bencher| bencher.iter(|| work::mine(&miner)));
        group.finish();
    }

    criterion_group!(benches, mining);
}

#[cfg(not(target_arch = "wasm32"))]
criterion::criterion_main!(native::benches);

#[cfg(target_arch = "wasm32")]
fn main() {}
