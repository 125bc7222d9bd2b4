"""Small loan ledgers that are built from the stock components of real front-end libraries."""
