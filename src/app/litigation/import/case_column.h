/* The columns of a sheet of cases. docs/user/case-import.md explains them. */
#pragma once
#include "app/litigation/import/sheet_kind.h"

/* The days from COL_FILED to COL_ENDED stand in the order in which they happen. */
enum case_column {
    COL_CONTRACT,
    COL_BORROWERS,
    COL_SUB_BRANCH,
    COL_OFFICER,
    COL_COURT,
    COL_NUMBERS,
    COL_ENFORCEMENT_NUMBERS,
    COL_BORROWER_IDS,
    COL_BORROWER_HOMES,
    COL_GUARANTORS,
    COL_GUARANTOR_IDS,
    COL_GUARANTOR_HOMES,
    COL_GUARANTEES,
    COL_GUARANTEE_MAX,
    /* The owners' names, numbers and addresses follow their things. */
    COL_MORTGAGED,
    COL_MORTGAGORS,
    COL_MORTGAGOR_IDS,
    COL_MORTGAGOR_HOMES,
    COL_PLEDGED,
    COL_PLEDGORS,
    COL_PLEDGOR_IDS,
    COL_PLEDGOR_HOMES,
    COL_SECURITY_SIGNED,
    COL_SECURITY_REGISTERED,
    COL_SECURITY_MAX,
    COL_SECURITY_FIXED,
    COL_FILED,
    COL_ACCEPTED,
    COL_DECIDED,
    COL_APPEAL_DECIDED,
    COL_EFFECTIVE,
    COL_APPLIED,
    COL_ENFORCED,
    COL_ENDED,
    COL_PAY_BY,
    COL_PAPER,
    COL_APPEAL_RESULT,
    COL_END,
    COL_ASSETS,
    COL_ASSET_KINDS,
    COL_FROZEN,
    COL_FROZEN_UNTIL,
    COL_ASSET_OWNERS,
    COL_FREEZE_RANKS,
    COL_BALANCE_DAY,
    COL_PRINCIPAL,
    COL_INTEREST,
    COL_PENALTY,
    COL_DELAY_INTEREST,
    COL_FEE,
    COL_DAMAGES,
    COL_COSTS,
    COL_RATE,
    COL_COMPOUND_RATE,
    COL_DELAY,
    COL_CLAIMED,
    COL_RECOVERED,
    COL_WRITTEN_OFF,
    COL_MEMO,
    COL_RECOVERED_IN_YEAR,
    COL_HEARING,
    COL_HEARING_HOUR,
    COL_WRITE_OFF_MARK,
    COL_BORROWER_PHONES,
    COL_GUARANTOR_PHONES,
    /* A sheet of defendants has one party in each row. */
    COL_PARTY,
    COL_PARTY_ROLE,
    COL_PARTY_ID,
    COL_PARTY_HOME,
    COL_PARTY_PHONE,
    CASE_COLUMNS
};
/* The stored words of COL_PARTY_ROLE that mean no guarantor. */
#define ROLE_WORD_BORROWER    "borrower"
#define ROLE_WORD_CO_BORROWER "co_borrower"
#define ROLE_WORD_PROVIDER    "owner"
/* Ledgers call both a guarantor and a mortgagor so. */
#define UNCLEAR_ROLE "担保人"
/* The stored words of COL_FREEZE_RANKS. */
#define RANK_FIRST   "首封"
#define RANK_WAITING "轮候"

extern const struct sheet_kind case_sheet_kind;
