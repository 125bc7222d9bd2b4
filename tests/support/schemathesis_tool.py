"""The settings that the two runs of Schemathesis share."""
import os

RUN_S = 150
EXAMPLES = os.environ.get("SCHEMATHESIS_EXAMPLES", "25")
# The Schemathesis check to skip: the bank may refuse a request that fits the schema, because each
# kind of record has configurable rules.
LEFT_OUT = "positive_data_acceptance"
