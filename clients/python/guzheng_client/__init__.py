"""A client of Guzheng's evidence API and filing API."""
from .client import Client, RefusalError
from .keys import generate_key, public_line
from .signature import CallbackError, Signer, verify_callback

__all__ = ["CallbackError", "Client", "RefusalError", "Signer", "generate_key", "public_line",
           "verify_callback"]
