/* The answer for collateral on which a settlement (调解书) is silent. A judgment refuses what it
 * does not grant, but a settlement decides only what it says, so no verdict is stored. LAW
 * 民法典#393 */
#pragma once

#define PRIORITY_UNSTATED "未写明"
