mod findings;
mod pairs;
mod receipts;
mod scene;
