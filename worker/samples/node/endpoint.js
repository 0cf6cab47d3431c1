import { readFileSync } from 'node:fs';
import express from 'express';
import pg from 'pg';
import { Webhook } from 'standardwebhooks';

const webhook = new Webhook(readFileSync(new URL('secret', import.meta.url), 'utf8').trim());
const pool = new pg.Pool().on('error', console.error).on('connect', (db) => db.on('error', console.error));
const refusal = (status, message) => Object.assign(new Error(message), { status });

function verifiedEvent(req) {
  if (!req.is('application/json')) throw refusal(415, 'send application/json');
  // The signature covers webhook-id, so only a key with that value can be trusted.
  if (req.get('Idempotency-Key') !== `"${req.get('webhook-id')}"`) throw refusal(401, 'unsigned key');
  try {
    return webhook.verify(req.body, req.headers);
  } catch (error) {
    throw refusal(error instanceof SyntaxError ? 400 : 401, error.message);
  }
}

async function book(db, key, { customer, amount }) {
  // A repeat inserts nothing. If the first request is still running, the repeat waits here for it.
  const insert = await db.query('insert into booked values ($1) on conflict do nothing', [key]);
  if (insert.rowCount === 0) return;
  if (!Number.isFinite(amount)) throw refusal(422, 'the amount is not a number');
  const update = await db.query('update account set total = total + $1 where customer = $2', [amount, customer]);
  if (update.rowCount === 0) throw refusal(422, `customer ${customer} has no account`);
}

const app = express();
app.post('/events', express.raw({ type: 'application/json', limit: '4mb' }), async (req, res) => {
  const event = verifiedEvent(req);
  const db = await pool.connect();
  try {
    await db.query('begin');
    await book(db, req.get('Idempotency-Key'), event);
    await db.query('commit');
  } catch (error) {
    db.release(true); // Closes the connection. That rolls back the key too, so a redrive can book it.
    throw error;
  }
  db.release();
  res.sendStatus(204);
});
app.use((error, req, res, next) => res.status(error.status ?? 500).json({ error: error.message }));
const server = app.listen(process.env.PORT ?? 3000, '127.0.0.1');
server.on('listening', () => console.log(`listening on 127.0.0.1:${server.address().port}`));
