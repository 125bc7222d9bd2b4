"""A client of Guzheng's evidence API and filing API."""
from .client import Client, RefusalError
from .signature import CallbackError, Signer, verify_callback

__all__ = ["CallbackError", "Client", "RefusalError", "Signer", "verify_callback"]
