/* What a disk that were lost now would cost, for the status. */
#pragma once
#include <jansson.h>

#include "app/bank.h"

/* {"is_kept", "is_backed", "trouble": as journal_health says; "loses": "nothing", "all", or "since"
 * the Unix time "since"; "has_keepers": of the master keys, without which no backup opens}.
 * With a journal on PostgreSQL also "rows": {"receiver": journal_rows_word, "has_standby",
 * "trouble"}. "loses" is "unknown" while a server cannot be asked. */
enum gz_err journal_stake_encode(const struct bank *bank, json_t **out);
