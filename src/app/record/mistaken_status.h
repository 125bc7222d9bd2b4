/* A record cannot be deleted, so a loan's status that should never have been entered is corrected
 * to this choice, which has no effect. */
#pragma once

#define LOAN_STATUS_MISTAKEN "登记有误"
